import { useEffect, useRef, useState } from "react";
import { firstChapter } from "@/cluster/finale/outline";
import type { Chapter, ChapterChoice, Questions } from "@/cluster/finale/protocol";
import type { Replacements } from "@/cluster/live/linker/link";
import type { FinaleId } from "@/lib/contract/finale";
import type { FinaleSandbox, FinaleServices } from "./services";

type Answer = Awaited<ReturnType<FinaleSandbox["call"]>>;

interface RunState {
  /** The chapters that have run, in their order. */
  readonly chapters: Readonly<Record<string, Chapter>>;
  /** The chapters that can follow. After a problem, there are none. */
  readonly questions?: Questions | undefined;
  readonly failure?: "late" | "broken" | undefined;
  readonly isBusy: boolean;
}

export interface Run extends RunState {
  /** Continues the run with a chapter. Resolves to whether the sandbox has answered. */
  readonly play: (choice: ChapterChoice) => Promise<boolean>;
  /** Drops a chapter's stops, so that the student can play it again. */
  readonly forget: (chapter: string) => void;
}

/** Boots a cluster as soon as the student's code is known, and runs the first chapter on it. */
export function useRun(
  finale: FinaleId,
  { openSandbox }: FinaleServices,
  own: Replacements | undefined,
): Run {
  const [state, setState] = useState<RunState>({ chapters: {}, isBusy: true });
  const sandbox = useRef<FinaleSandbox>(undefined);

  function take(chapter: string, answer: Answer): void {
    setState(({ chapters, questions }) =>
      typeof answer === "string"
        ? { chapters, questions, isBusy: false, failure: answer }
        : {
            chapters: { ...chapters, [chapter]: answer },
            questions: answer.questions,
            isBusy: false,
          },
    );
  }

  useEffect(() => {
    if (!own) return;
    const opened = openSandbox();
    sandbox.current = opened;
    void opened.call({ finale, chapter: firstChapter, own }).then((answer) => {
      if (sandbox.current === opened) take(firstChapter, answer);
    });
    return () => {
      sandbox.current = undefined;
      opened.close();
    };
  }, [finale, openSandbox, own]);

  async function play(choice: ChapterChoice): Promise<boolean> {
    setState((now) => ({ ...now, isBusy: true }));
    const answer = (await sandbox.current?.call({ finale, ...choice })) ?? "broken";
    take(choice.chapter, answer);
    return typeof answer !== "string";
  }

  function forget(chapter: string): void {
    setState(({ chapters: { [chapter]: _forgotten, ...chapters }, ...rest }) => ({
      ...rest,
      chapters,
    }));
  }

  return { ...state, play, forget };
}
