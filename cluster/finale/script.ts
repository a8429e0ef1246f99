import type { Replacements } from "@/cluster/live/linker/link";
import type { Question } from "./protocol";
import type { FinaleRun, RunOptions } from "./run";

/** A chapter after the first. The student predicts its result, and it leaves the cluster healthy. */
export interface ChapterScript<Run> {
  /** Returns the question for the cluster's current state, or undefined if the chapter can't be played now. */
  ask(run: Run): Omit<Question, "places"> | undefined;
  /** Calls `run.settle` as soon as the answer is known. @param victim the id of one of the question's victims */
  play(run: Run, victim: string): Promise<void>;
}

/** The code that plays one finale. */
export interface FinaleScript<Run extends FinaleRun<object> = FinaleRun<object>> {
  createRun(options: RunOptions, own: Replacements): Run;
  /** Plays the first chapter, which begins with `run.boot()`. */
  apply(run: Run): Promise<void>;
  /** The outline's other chapters, by id. */
  readonly chapters: Readonly<Record<string, ChapterScript<Run>>>;
}
