import { useEffect, useState } from "react";
import { groupEvidence } from "@/lib/contract/evidence";
import { readerProgress } from "@/lib/progress/client/reader";
import { useReader } from "@/lib/progress/client/use-reader";
import { useRestoreCount } from "@/lib/ui/loading/use-restore-count";
import { countAnswers, type LearnerProgress, type ProgressModule } from "@/lib/ui/progress/done";

type BrowserProgress = Omit<LearnerProgress, "evidence"> & { readonly kept: boolean };

interface MergedProgress {
  readonly done: LearnerProgress;
  /** Whether the browser refuses to store anything. */
  readonly isMemoryOnly: boolean;
}

/** The account's progress (null for a guest), merged with this browser's. */
export function useDone(
  modules: readonly ProgressModule[],
  account: LearnerProgress | null,
): MergedProgress {
  const { lessons: read, evidence } = useReader();
  const [inBrowser, setInBrowser] = useState<BrowserProgress | null>(null);
  const restoreCount = useRestoreCount();
  useEffect(() => {
    let isStale = false;
    const lessons = modules.flatMap((module) => module.lessons.map(({ id }) => id));
    void loadBrowserProgress(lessons).then((found) => isStale || setInBrowser(found));
    return () => {
      isStale = true;
    };
  }, [modules, restoreCount]);
  return {
    // Until the records have been read, the map uses the summary that the last page stored.
    done: mergeProgress(account, { ...(inBrowser ?? { read, quizzes: {} }), evidence }),
    isMemoryOnly: inBrowser?.kept === false,
  };
}

async function loadBrowserProgress(lessons: readonly string[]): Promise<BrowserProgress> {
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

function mergeProgress(
  account: LearnerProgress | null,
  inBrowser: LearnerProgress,
): LearnerProgress {
  return {
    read: [...(account?.read ?? []), ...inBrowser.read],
    // The browser has the account's answers too, and newer ones.
    quizzes: { ...account?.quizzes, ...inBrowser.quizzes },
    evidence: groupEvidence([
      ...Object.entries(account?.evidence ?? {}),
      ...Object.entries(inBrowser.evidence),
    ]),
  };
}
