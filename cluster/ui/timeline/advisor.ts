import type { Recording } from "@/lib/contract/recording";
import {
  endOfMission,
  experimentsOn,
  isBetter,
  summarizeRunAt,
  type Experiment,
} from "@/cluster/session/timeline/run-summary";
import type { TimelineHistory } from "@/cluster/session/timeline/history";
import type { RunCopy } from "./run-copy";

export type Advice = "searching" | "none" | Experiment;

/** After a mission, it replays the run without one command at a time, until such a run turns out better. */
export class Advisor {
  advice: Advice = "searching";
  #copy: RunCopy | undefined;
  #isClosed = false;

  /** @param past of a mission that has ended */
  constructor(past: TimelineHistory, copy: (recording: Recording) => RunCopy, onDone: () => void) {
    void this.#search(past, copy).then((advice) => {
      this.advice = advice;
      if (!this.#isClosed) onDone();
    });
  }

  /** Hands over the cluster of the better run, once. */
  takeCopy(): RunCopy | undefined {
    const copy = this.#copy;
    this.#copy = undefined;
    return copy;
  }

  close(): void {
    this.#isClosed = true;
    this.takeCopy()?.close();
  }

  async #search(past: TimelineHistory, open: (recording: Recording) => RunCopy): Promise<Advice> {
    const originalSummary = summarizeRunAt(endOfMission(past)!);
    for (const experiment of experimentsOn(past)) {
      if (this.#isClosed) break;
      const copy = (this.#copy = open(experiment.recording));
      const lastMoment = (await copy.caughtUp) && copy.state().past.moments.at(-1);
      if (lastMoment && isBetter(summarizeRunAt(lastMoment), originalSummary)) return experiment;
      this.takeCopy()?.close();
    }
    return "none";
  }
}
