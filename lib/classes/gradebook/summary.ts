import type { Outcome } from "../attempts/outcome";

/** A graded submission whose signature has been checked. */
export interface Attempt extends Outcome {
  readonly id: string;
  readonly lab: string;
  /** When the code was first submitted. Waiting in the queue or for a re-grade makes no one late. */
  readonly at: number;
  /** An instructor had this code graded again; it is not one of the student's own attempts. */
  readonly regraded?: boolean;
  /** The share of its code that matches the reference, from 0 to 1. Measured for milestones only. */
  readonly referenceShare?: number;
}

/** An attempt that passed a stage, or the lab, for the first time. */
export type Milestone = Pick<
  Attempt,
  "id" | "at" | "stages" | "passed" | "regraded" | "referenceShare"
>;

export interface Blocker {
  readonly test: string;
  readonly since: number;
  /** How many attempts in a row it has stopped. */
  readonly attempts: number;
}

export interface LabSummary {
  attempts: number;
  latest: string;
  lastAt: number;
  readonly milestones: Milestone[];
  blocker?: Blocker;
}

export type LabSummaries = Readonly<Record<string, LabSummary>>;

/** @param attempts oldest first */
export function summarize(attempts: readonly Attempt[]): LabSummaries {
  const labs = new Map<string, LabSummary>();
  for (const { id, lab, at, passed, stages, blocker, regraded, referenceShare } of attempts) {
    const summary = labs.get(lab) ?? { attempts: 0, latest: id, lastAt: at, milestones: [] };
    labs.set(lab, summary);
    const { milestones } = summary;
    const gained = stages.filter(
      (stage) => !milestones.some((each) => each.stages.includes(stage)),
    );
    if (gained.length > 0 || (passed && !milestones.some((each) => each.passed)))
      milestones.push({ id, at, stages: gained, passed, regraded, referenceShare });
    const own = regraded ? 0 : 1;
    const streak = summary.blocker?.test === blocker ? summary.blocker : undefined;
    summary.attempts += own;
    summary.latest = id;
    summary.lastAt = at;
    summary.blocker = blocker
      ? { test: blocker, since: streak?.since ?? at, attempts: streak ? streak.attempts + own : 1 }
      : undefined;
  }
  return Object.fromEntries(labs);
}
