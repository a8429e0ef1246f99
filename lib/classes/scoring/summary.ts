/**
 * Summarizes a student's graded attempts, for each lab. A summary keeps only the milestones, which
 * are the attempts that can earn points, and the tests that the student fails now.
 */
import type { StageFailure } from "./failures";
import type { AttemptOutcome } from "./outcome";
import type { StageMatches } from "./reference-share";

/** A graded submission whose signature has been checked. */
export interface Attempt extends AttemptOutcome {
  readonly id: string;
  readonly lab: string;
  readonly failures: readonly StageFailure[];
  /** The ids of the stages in which the lab's page reports a mistake. Verdicts depend on these. */
  readonly faulty?: readonly string[];
  /**
   * When the code was first submitted. Waiting in the queue or for a re-grade makes no one late.
   */
  readonly at: number;
  /** When its submission was stored, which for a re-grade is later than `at`. */
  readonly storedAt?: number;
  /**
   * If classes asked for this attempt as a re-grade of earlier code: the time at which that code
   * was first submitted, by class id. In such a class, the attempt counts from that time.
   */
  readonly regradedIn?: Readonly<Record<string, number>>;
  /** An instructor had this code graded again; it is not one of the student's own attempts. */
  readonly regraded?: boolean;
  /** In this class it earns nothing, because an instructor has chosen its re-grade instead. */
  readonly isReplaced?: boolean;
  /** How much of each stage's code matches the reference. Measured for milestones only. */
  readonly referenceMatches?: StageMatches;
  /** Earlier releases measured this instead (see ./whole-lab-share.ts). */
  readonly referenceShare?: number;
}

/** An attempt that passed the lab, or a set of stages, for the first time. */
export type Milestone = Pick<
  Attempt,
  "id" | "at" | "stages" | "stagesWithoutParts" | "passed" | "regraded"
> &
  Partial<
    Pick<Attempt, "storedAt" | "tests" | "testsPassed" | "referenceMatches" | "referenceShare">
  >;

/** The test at which the latest attempt failed, in a stage that the student has begun. */
export interface Blocker {
  readonly stage: string;
  readonly test: string;
  /** The time of the first attempt in a row that failed there. */
  readonly since: number;
  /** How many attempts in a row it has stopped. */
  readonly attempts: number;
}

export interface LabSummary {
  attempts: number;
  /** The id of the latest attempt, and its time. */
  latest: string;
  lastAt: number;
  readonly milestones: Milestone[];
  /** If an instructor has replaced grades with their re-grades: the milestones from before that. */
  originalMilestones?: readonly Milestone[];
  /** In the order of the lab's stages. */
  blockers?: readonly Blocker[];
}

export type LabSummaries = Readonly<Record<string, LabSummary>>;

/** The key in `regradedIn` of a re-grade from before release 1.1, which counts in every class. */
export const everyClass = "";

/**
 * The attempts that count in a class, oldest first. Another class's re-grade is not among them.
 * @param disregarded the ids of re-grades to treat as if this class had not asked for them
 */
export function attemptsIn(
  classId: string,
  attempts: readonly Attempt[],
  disregarded?: ReadonlySet<string>,
): Attempt[] {
  const counted = attempts.flatMap(({ regradedIn = {}, ...attempt }) => {
    const isDisregarded = disregarded?.has(attempt.id) === true;
    const classIds = isDisregarded ? [everyClass] : [classId, everyClass];
    // A re-grade counts from the time at which the student first submitted that code.
    const originalTimes = classIds.flatMap((id) => regradedIn[id] ?? []);
    const isOtherClassRegrade = attempt.regraded && originalTimes.length === 0;
    if (isOtherClassRegrade) return [];
    return { ...attempt, at: Math.min(attempt.at, ...originalTimes) };
  });
  return counted.sort((a, b) => a.at - b.at);
}

/** @param attempts oldest first */
export function summarize(attempts: readonly Attempt[]): LabSummaries {
  const labs = new Map<string, LabSummary>();
  for (const attempt of attempts) {
    const { id, lab, at, regraded } = attempt;
    const summary = labs.get(lab) ?? { attempts: 0, latest: id, lastAt: at, milestones: [] };
    labs.set(lab, summary);
    const isProgress = !attempt.isReplaced && isMilestone(attempt, summary.milestones);
    if (isProgress) summary.milestones.push(toMilestone(attempt));
    if (!regraded) summary.attempts++;
    summary.latest = id;
    summary.lastAt = at;
    // A student who has just passed another stage is not stuck, so the counts start again.
    summary.blockers = updateBlockers(isProgress ? [] : summary.blockers, attempt);
  }
  for (const lab of new Set(attempts.flatMap((each) => (each.isReplaced ? each.lab : []))))
    labs.get(lab)!.originalMilestones = listMilestones(attempts.filter((it) => it.lab === lab));
  return Object.fromEntries(labs);
}

/** The milestones among one lab's attempts, whether or not they have been replaced. */
export function listMilestones(attempts: readonly Attempt[]): Milestone[] {
  const milestones: Milestone[] = [];
  for (const attempt of attempts)
    if (isMilestone(attempt, milestones)) milestones.push(toMilestone(attempt));
  return milestones;
}

/** Summaries are stored, so a milestone leaves out the fields that no score needs. */
function toMilestone(attempt: Attempt): Milestone {
  const { id, at, storedAt, stages, stagesWithoutParts } = attempt;
  const { passed, tests, testsPassed, regraded, referenceMatches, referenceShare } = attempt;
  const result = { passed, tests, testsPassed, regraded, referenceMatches, referenceShare };
  return { id, at, storedAt, stages, stagesWithoutParts, ...result };
}

function updateBlockers(blockers: readonly Blocker[] = [], attempt: Attempt): Blocker[] {
  const begun = attempt.failures.filter(({ isBegun }) => isBegun);
  return begun.map(({ stage, test }) => {
    const previous = blockers.find((each) => each.stage === stage && each.test === test);
    if (!previous) return { stage, test, since: attempt.at, attempts: 1 };
    return attempt.regraded ? previous : { ...previous, attempts: previous.attempts + 1 };
  });
}

/**
 * The stages whose own tests an attempt passed. The course may have moved some of a stage's tests
 * to new stages, and this list includes the stage even if those failed.
 */
function listOwnPasses({ stages, stagesWithoutParts = [] }: Milestone): string[] {
  return [...stages, ...stagesWithoutParts];
}

function isMilestone(attempt: Attempt, earlier: readonly Milestone[]): boolean {
  if (attempt.passed) return !earlier.some((each) => each.passed);
  const stages = listOwnPasses(attempt);
  const passesAll = (each: Milestone) => stages.every((id) => listOwnPasses(each).includes(id));
  return stages.length > 0 && !earlier.some(passesAll);
}
