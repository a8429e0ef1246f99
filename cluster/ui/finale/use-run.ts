import { useEffect, useRef, useState } from "react";
import type { Chapter, ChapterChoice, ChapterId, Questions } from "@/cluster/finale/protocol";
import type { Replacements } from "@/cluster/live/linker/link";
import type { FinaleSandbox, FinaleServices } from "./services";

type Answer = Awaited<ReturnType<FinaleSandbox["call"]>>;

interface RunState {
  /** The chapters that have run, in their order. */
  readonly chapters: Readonly<Partial<Record<ChapterId, Chapter>>>;
  /** The faults that can follow. After a problem, there are none. */
  readonly questions?: Questions | undefined;
  readonly failure?: "late" | "broken" | undefined;
  readonly isBusy: boolean;
}

export interface Run extends RunState {
  /** Continues the run with a fault. Resolves to whether the sandbox has answered. */
  readonly play: (choice: ChapterChoice) => Promise<boolean>;
  /** Drops a fault's stops, so that the student can cause it again. */
  readonly forget: (chapter: ChapterId) => void;
}

/** Boots a cluster as soon as the student's code is known, and runs the first chapter on it. */
export function useRun({ openSandbox }: FinaleServices, own: Replacements | undefined): Run {
  const [state, setState] = useState<RunState>({ chapters: {}, isBusy: true });
  const sandbox = useRef<FinaleSandbox>(undefined);

  function take(chapter: ChapterId, answer: Answer): void {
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
    void opened.call({ chapter: "apply", own }).then((answer) => {
      if (sandbox.current === opened) take("apply", answer);
    });
    return () => {
      sandbox.current = undefined;
      opened.close();
    };
  }, [openSandbox, own]);

  async function play(choice: ChapterChoice): Promise<boolean> {
    setState((now) => ({ ...now, isBusy: true }));
    const answer = (await sandbox.current?.call(choice)) ?? "broken";
    take(choice.chapter, answer);
    return typeof answer !== "string";
  }

  function forget(chapter: ChapterId): void {
    setState(({ chapters: { [chapter]: _forgotten, ...chapters }, ...rest }) => ({
      ...rest,
      chapters,
    }));
  }

  return { ...state, play, forget };
}
