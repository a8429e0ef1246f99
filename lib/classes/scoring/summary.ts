/** Summarizes a student's graded attempts, for each lab. */
import type { AttemptOutcome } from "./outcome";

/** A graded submission whose signature has been checked. */
export interface Attempt extends AttemptOutcome {
  readonly id: string;
  readonly lab: string;
  /** When the code was first submitted. Waiting in the queue or for a re-grade makes no one late. */
  readonly at: number;
  /** When its submission was stored, which for a re-grade is later than `at`. */
  readonly storedAt?: number;
  /** Its `at` in each class that asked for it as a re-grade, by class id. */
  readonly regradedIn?: Readonly<Record<string, number>>;
  /** An instructor had this code graded again; it is not one of the student's own attempts. */
  readonly regraded?: boolean;
  /** The share of its code that matches the reference, from 0 to 1. Measured for milestones only. */
  readonly referenceShare?: number;
}

/** An attempt that passed the lab, or a set of stages, for the first time. */
export type Milestone = Pick<
  Attempt,
  "id" | "at" | "stages" | "stagesWithoutParts" | "passed" | "regraded" | "referenceShare"
> &
  Partial<Pick<Attempt, "storedAt" | "tests" | "testsPassed">>;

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

/** The key in `regradedIn` of a re-grade from before release 1.1, which counts in every class. */
export const everyClass = "";

/** The attempts that count in a class, oldest first. Another class's re-grade is not among them. */
export function attemptsIn(
  classId: string,
  attempts: readonly Attempt[],
  disregarded?: ReadonlySet<string>,
): Attempt[] {
  return attempts
    .flatMap(({ regradedIn = {}, ...attempt }) => {
      const askedBy = disregarded?.has(attempt.id) ? [everyClass] : [classId, everyClass];
      const times = askedBy.flatMap((id) => regradedIn[id] ?? []);
      if (attempt.regraded && times.length === 0) return [];
      return { ...attempt, at: Math.min(attempt.at, ...times) };
    })
    .sort((a, b) => a.at - b.at);
}

/** @param attempts oldest first */
export function summarize(attempts: readonly Attempt[]): LabSummaries {
  const labs = new Map<string, LabSummary>();
  for (const attempt of attempts) {
    const { id, lab, at, passed, stages, blocker, regraded } = attempt;
    const summary = labs.get(lab) ?? { attempts: 0, latest: id, lastAt: at, milestones: [] };
    labs.set(lab, summary);
    const { milestones } = summary;
    if (isMilestone(attempt, milestones)) {
      const { stagesWithoutParts, storedAt, tests, testsPassed, referenceShare } = attempt;
      milestones.push({
        id,
        at,
        storedAt,
        stages,
        stagesWithoutParts,
        passed,
        tests,
        testsPassed,
        regraded,
        referenceShare,
      });
    }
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

/** The stages whose own tests an attempt passed, whatever became of their split-off parts. */
function listOwnPasses({ stages, stagesWithoutParts = [] }: Milestone): string[] {
  return [...stages, ...stagesWithoutParts];
}

function isMilestone(attempt: Attempt, earlier: readonly Milestone[]): boolean {
  if (attempt.passed) return !earlier.some((each) => each.passed);
  const stages = listOwnPasses(attempt);
  const passesAll = (each: Milestone) => stages.every((id) => listOwnPasses(each).includes(id));
  return stages.length > 0 && !earlier.some(passesAll);
}
