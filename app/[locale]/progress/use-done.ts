import { useEffect, useState } from "react";
import { groupEvidence } from "@/lib/contract/evidence";
import { readerProgress } from "@/lib/progress/client/reader";
import { useReader } from "@/lib/progress/client/use-reader";
import { useRestoreCount } from "@/lib/ui/loading/use-restore-count";
import { countAnswers, type LearnerProgress, type ProgressModule } from "@/lib/ui/progress/done";

type Here = Omit<LearnerProgress, "evidence"> & { readonly kept: boolean };

interface Known {
  readonly done: LearnerProgress;
  /** Whether the browser refuses to store anything. */
  readonly isMemoryOnly: boolean;
}

/** The account's progress (null for a guest), merged with this browser's. */
export function useDone(
  modules: readonly ProgressModule[],
  account: LearnerProgress | null,
): Known {
  const { lessons: read, evidence } = useReader();
  const [here, setHere] = useState<Here | null>(null);
  const restoreCount = useRestoreCount();
  useEffect(() => {
    let gone = false;
    const lessons = modules.flatMap((module) => module.lessons.map(({ id }) => id));
    void doneHere(lessons).then((found) => gone || setHere(found));
    return () => {
      gone = true;
    };
  }, [modules, restoreCount]);
  return {
    // The summary from the last page lights the map at once, while the records are being read.
    done: together(account, { ...(here ?? { read, quizzes: {} }), evidence }),
    isMemoryOnly: here?.kept === false,
  };
}

async function doneHere(lessons: readonly string[]): Promise<Here> {
  const progress = await readerProgress();
  const [read, storage] = await Promise.all([progress.lessonsRead(), progress.storage()]);
  const answers = await Promise.all(
    lessons.map(async (lesson) =>
      [...(await progress.quizAnswers(lesson)).values()].map((answer) => ({ ...answer, lesson })),
    ),
  );
  return {
    read: [...read.keys()],
    quizzes: countAnswers(answers.flat()),
    kept: storage === "device",
  };
}

function together(account: LearnerProgress | null, here: LearnerProgress): LearnerProgress {
  return {
    read: [...(account?.read ?? []), ...here.read],
    // The browser has the account's answers too, and newer ones.
    quizzes: { ...account?.quizzes, ...here.quizzes },
    evidence: groupEvidence([
      ...Object.entries(account?.evidence ?? {}),
      ...Object.entries(here.evidence),
    ]),
  };
}
