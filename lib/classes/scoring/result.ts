/**
 * The rules that turn a student's work on one assignment into a status and a score.
 *
 * A lab's tests are grouped in stages. A milestone is an attempt that passed the lab, or a set of
 * its stages, for the first time. Only milestones can earn points.
 */
import type { Mark } from "../basics/rubric";
import { daysLate, isPastDue } from "../basics/time";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { findGivenStage, wasAbsentAt } from "../model/given";
import { hasPaper, isExam, isMission } from "../model/kinds";
import { countsInTotal } from "./counting";
import { listPassedStages } from "./passed-stages";
import { findReferenceShare, mostlyReference } from "./reference-share";
import { type StageProgress, describeProgress } from "./stage-progress";
import type { LabSummary, Milestone } from "./summary";
import { hasWholeLabFlag } from "./whole-lab-share";

/**
 * Students mark a lesson as `read` themselves. `done` and `late` come only from grades that the
 * server signed.
 */
export const statuses = [
  "done",
  "late",
  "read",
  "excused",
  "review",
  "started",
  "overdue",
  "unavailable",
  "open",
  "marked",
  "unmarked",
] as const;
export type Status = (typeof statuses)[number];

/**
 * Where a score comes from:
 * - `work`: the student's submissions, or the scores in a column that is marked by hand
 * - `overdue`: unfinished after the due date, so zero or partial credit
 * - `override`: an instructor
 * - `pending`: work that does not count yet (see ./counting.ts)
 * - `excused`: left out of the total
 */
export type ScoreSource = "work" | "overdue" | "override" | "pending" | "excused";

/**
 * Why the score of work that was handed in may still change. What it has earned so far counts.
 * - `verifying`: the server has not graded or replayed it yet
 * - `unverified`: the server failed to grade it, through the site's fault
 * - `offline`: it arrived after the exam, but the browser says that it was done in time, so an
 *   instructor has to decide
 */
export type PendingReason = "verifying" | "unverified" | "offline";

/**
 * One student's standing on one assignment: the same for the table, the CSVs, the LMS and the
 * student.
 */
export interface Result extends StageProgress {
  readonly status: Status;
  readonly basis: ScoreSource;
  /** Whether `score` and `maximum` are part of the student's total now. */
  readonly counts: boolean;
  readonly score: number;
  readonly maximum: number;
  /** The score without an override or an excuse. */
  readonly earned: number;
  /** The student has nothing left to do: it is done, overridden or excused. */
  readonly settled: boolean;
  readonly dueAt: number | null;
  readonly extended: boolean;
  /** Set if the student has a make-up sitting, which then closes at `dueAt`. */
  readonly makeUpOpensAt?: number;
  readonly attempts: number;
  /**
   * For the full export, whose layout is fixed: how many of the stages in the assignment's snapshot
   * have passed. For a single stage, the snapshot has the whole lab's. Pages show `stageCount`.
   */
  readonly stagesPassed: number;
  readonly doneAt?: number;
  /** The attempt that counts, or else the latest. */
  readonly attemptId?: string;
  /** The pass comes from a re-grade. */
  readonly regraded?: boolean;
  readonly hold?: PendingReason;
  /** In a submission that earned points, the assigned stages are mostly the reference solution. */
  readonly mostlyReference: boolean;
  /** The student opened the reference solution before they had finished. */
  readonly openedReference: boolean;
  /** The score for each criterion, and the comment, in a column that is marked by hand. */
  readonly marks?: readonly Mark[];
  readonly comment?: string;
}

/** The records of one student that a result is computed from. Times are in ms since the epoch. */
export interface Work {
  readonly lab?: LabSummary;
  /** The first attempt that is not graded yet, or that the site failed to grade. */
  readonly undecided?: { readonly hold: PendingReason; readonly at: number };
  readonly readAt?: number;
  readonly openedReferenceAt?: number;
  /** The student's own due date. */
  readonly extension?: number;
  /** An instructor's decision: a score, or an excuse. */
  readonly adjustment?: number | "excused";
}

export interface ClassClock {
  readonly now: number;
  readonly timeZone: string;
  /** The class is archived, so all of its work is due. */
  readonly isTermOver?: boolean;
}

/** Which of these stages of an assignment's snapshot an attempt passes. */
function listScoredPasses(
  attempt: Milestone,
  assignment: Assignment,
  ids: readonly string[] = assignment.stages,
): string[] {
  // The course may have split a stage, by moving some of its tests to new stages. If the lab was
  // assigned after that, the new stages earn their own points, so the stage needs only its
  // remaining tests. Otherwise it needs all of them.
  const wasAssignedAfterSplit = assignment.kind === "lab" && assignment.splitStages !== undefined;
  const counted = wasAssignedAfterSplit ? attempt : { ...attempt, stagesWithoutParts: [] };
  const stages = ids.map((id) => findGivenStage(assignment, id));
  return listPassedStages(stages, [counted]);
}

/**
 * Whether an attempt completes an assignment of its lab. It may fail stages that the assignment
 * does not have.
 */
export function fulfills(attempt: Milestone, assignment: Assignment): boolean {
  if (attempt.passed) return true;
  if (assignment.kind === "stage")
    return listScoredPasses(attempt, assignment, [assignment.stage]).length > 0;
  const { stages, upgradedAt = 0 } = assignment;
  const passesStages =
    stages.length > 0 && listScoredPasses(attempt, assignment).length === stages.length;
  // Like a single stage, an assignment of several stages depends only on their tests.
  if (assignment.kind === "lab" && assignment.selectedStages) return passesStages;
  // If every test passed and the attempt still failed, it broke a limit on the run as a whole. It
  // then does not complete an assignment of the whole lab.
  if (attempt.testsPassed === attempt.tests) return false;
  // The lab may have gained stages since it was assigned, so passing the assigned ones is enough.
  // But an attempt that was stored before the site's upgrade (`upgradedAt`) had to pass the whole
  // lab. It keeps that rule, so that the upgrade changes no score.
  if ((attempt.storedAt ?? 0) < upgradedAt) return false;
  return passesStages;
}

const findPass = (assignment: Assignment, milestones: readonly Milestone[]) =>
  milestones.find((each) => fulfills(each, assignment));

/** If the whole class later gets more time than an extension gave, the later date counts. */
export const dueAtOf = ({ dueAt }: Pick<Assignment, "dueAt">, extension = 0): number | null =>
  dueAt === null ? null : Math.max(dueAt, extension);

export const isOpen = ({ opensAt }: Pick<Assignment, "opensAt">, now: number): boolean =>
  opensAt === null || opensAt <= now;

export const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;

/** For each stage of the assignment's snapshot, the first attempt that passed it. */
function findFirstPasses(
  assignment: Assignment,
  milestones: readonly Milestone[],
): Map<string, Milestone> {
  const firstPasses = new Map<string, Milestone>();
  for (const milestone of milestones) {
    for (const stage of listScoredPasses(milestone, assignment))
      if (!firstPasses.has(stage)) firstPasses.set(stage, milestone);
  }
  return firstPasses;
}

/** The points for submitted work. With partial credit, each stage has its own late penalty. */
function earnedPoints(
  assignment: Assignment,
  firstPasses: ReadonlyMap<string, Milestone>,
  pass: Milestone | undefined,
  dueAt: number | null,
  timeZone: string,
): number {
  const { points, latePenalty, partialCredit, stages } = assignment;
  const percentFor = (milestone: Milestone | undefined): number =>
    milestone ? Math.max(0, 100 - daysLate(milestone.at, dueAt, timeZone) * latePenalty) : 0;
  if (!partialCredit || stages.length === 0) return (points * percentFor(pass)) / 100;
  const sum = stages.reduce((total, stage) => total + percentFor(firstPasses.get(stage)), 0);
  return Math.round((points * sum) / stages.length) / 100;
}

/** Whether the assigned stages' code is mostly the reference, in an attempt that earned points. */
function isMostlyReference(assignment: Assignment, milestones: readonly Milestone[]): boolean {
  const pass = findPass(assignment, milestones);
  const { partialCredit } = assignment;
  const earning = new Set(partialCredit ? findFirstPasses(assignment, milestones).values() : []);
  if (pass) earning.add(pass);
  if (hasWholeLabFlag([...earning], partialCredit ? milestones : [])) return true;

  return [...earning].some(({ referenceMatches }) => {
    const share =
      referenceMatches && findReferenceShare(referenceMatches, listAssignedStages(assignment));
    return (share ?? 0) >= mostlyReference;
  });
}

/** The facts about one student's work from which its status and its basis follow. */
interface Progress {
  /** The first attempt that completed the assignment. */
  readonly pass: Milestone | undefined;
  /** Whether the pass came after the due date or, without a pass, whether that date is over. */
  readonly isLate: boolean;
  /** The course lacked the work when it was due, so the student could not do it. */
  readonly wasImpossible: boolean;
  readonly isOverdue: boolean;
  readonly isTermOver: boolean;
}

/** Returns the reason for which the score is not final, if there is one. */
function findHold(
  assignment: Assignment,
  { undecided, adjustment }: Work,
  { pass, isLate, isTermOver }: Progress,
  dueAt: number | null,
): PendingReason | undefined {
  if (adjustment !== undefined || (pass && !isLate)) return undefined;
  if (undecided && undecided.at < (pass?.at ?? Infinity)) {
    // A lab is marked only if the attempt would otherwise look missing or late, or if archiving
    // would store its score.
    const wasInTime = !isPastDue(undecided.at, dueAt);
    if (isMission(assignment) || isTermOver || (isLate && wasInTime)) return undecided.hold;
  }
  // Any pass that gets here is late. After an exam, the server accepts only work that the browser
  // says was done in time, so a late pass waits for an instructor's decision.
  return pass && isExam(assignment) ? "offline" : undefined;
}

function decideStatus(
  assignment: Assignment,
  { lab, readAt, adjustment }: Work,
  { pass, isLate, wasImpossible, isOverdue }: Progress,
  hold: PendingReason | undefined,
): Status {
  if (adjustment === "excused") return "excused";
  if (hold) return hold === "verifying" ? "started" : "review";
  if (pass) return isLate ? "late" : "done";
  if (readAt !== undefined) return "read";
  if (assignment.leftOut || (wasImpossible && hasPaper(assignment))) return "unavailable";
  if (isOverdue) return "overdue";
  return lab ? "started" : "open";
}

/** Computes one student's result in one assignment. */
export function resultOf(
  assignment: Assignment,
  work: Work,
  { now, timeZone, isTermOver = false }: ClassClock,
): Result {
  const { lab, readAt, openedReferenceAt = Infinity, extension, adjustment } = work;
  const dueAt = dueAtOf(assignment, extension);
  const milestones = lab?.milestones ?? [];
  const pass = findPass(assignment, milestones);
  const doneAt = pass?.at ?? readAt;
  const firstPasses = findFirstPasses(assignment, milestones);
  const earned = earnedPoints(assignment, firstPasses, pass, dueAt, timeZone);

  const isLate = isPastDue(pass?.at ?? now, dueAt);
  // A due date does not apply if the course lacked the work at that time.
  const wasImpossible = isPastDue(now, dueAt) && wasAbsentAt(Number(dueAt), assignment.absences);
  const isDue = isTermOver || (isPastDue(now, dueAt) && !wasImpossible);
  const isOverdue = isDue && doneAt === undefined;
  const progress = { pass, isLate, wasImpossible, isOverdue, isTermOver };
  const hold = findHold(assignment, work, progress, dueAt);
  const status = decideStatus(assignment, work, progress, hold);

  const settled = doneAt !== undefined || adjustment !== undefined;
  // The assignment's points may have been lowered since the override.
  const score = adjustment === "excused" ? 0 : Math.min(adjustment ?? earned, assignment.points);
  // A reading has no points, so it has its full points once it is done.
  const isComplete = assignment.points > 0 ? score >= assignment.points : settled;
  const hasFullPoints = isComplete && isOpen(assignment, now);
  const counts = countsInTotal({ isDue, hasFullPoints, isExcused: adjustment === "excused" });

  let basis: ScoreSource = counts ? "work" : "pending";
  if (adjustment !== undefined) basis = adjustment === "excused" ? "excused" : "override";
  else if (isOverdue && !hold) basis = "overdue";

  const situation = { now, timeZone, settled, dueAt, isOpen: isOpen(assignment, now) };
  // Replacing grades with their re-grades changes no flag, because the code is the same.
  const original = lab?.originalMilestones ?? [];
  const finishedAt = (pass ?? findPass(assignment, original))?.at ?? now;

  return {
    status,
    basis,
    counts,
    score,
    maximum: assignment.points,
    earned,
    settled,
    dueAt,
    extended: dueAt !== assignment.dueAt,
    attempts: lab?.attempts ?? 0,
    stagesPassed: firstPasses.size,
    doneAt,
    attemptId: pass?.id ?? lab?.latest,
    regraded: pass?.regraded,
    hold,
    ...describeProgress(assignment, lab, situation),
    mostlyReference:
      isMostlyReference(assignment, milestones) || isMostlyReference(assignment, original),
    openedReference: openedReferenceAt <= finishedAt,
  };
}

/** Whether there is a score to show that is not in the total yet. */
export function hasEarlyScore({ counts, score, basis, status }: Result): boolean {
  return !counts && (score > 0 || basis === "override" || status === "marked");
}

/** Whether the score counts, although the server has yet to verify some of its work. */
export const awaitsVerdict = (result: Result | null): boolean =>
  result !== null && result.counts && result.hold === "verifying";

export interface Totals {
  readonly total: number;
  readonly maximum: number;
  /** Null while nothing counts. */
  readonly percent: number | null;
}

export function totalsOf(results: readonly (Result | null)[]): Totals {
  let total = 0;
  let maximum = 0;
  for (const result of results) {
    if (result?.counts) {
      total += result.score;
      maximum += result.maximum;
    }
  }
  return {
    total: roundToHundredths(total),
    maximum,
    percent: maximum > 0 ? roundToHundredths((100 * total) / maximum) : null,
  };
}
