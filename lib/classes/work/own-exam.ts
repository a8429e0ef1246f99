/** Loads the viewer's own sitting (their try at an exam), and checks what they may do in it now. */
import { least } from "d3-array";
import { Problem } from "@/lib/i18n/problem";
import { dayMs, isPastDue, minuteMs } from "../basics/time";
import { isStaff, requireMember, type Scope } from "../model/access";
import { loadExamAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { requireExam } from "../model/exam";
import { classifySittings, computeExamClock, phaseOf } from "../model/exam-clock";
import { releaseSolutionsIfDue } from "../secrecy/exam-solutions";

/**
 * Loads an exam with the viewer's sitting. A staff member's sitting is a trial, in which they try
 * out the exam. Throws `not-found` if the exam is not assigned to the viewer.
 */
export async function requireOwnExam(scope: Scope, examId: string, now: number) {
  const { db, classId } = scope;
  const me = await requireMember(scope);
  const isTrial = isStaff(me);
  const exam = await requireExam(db, classId, examId);
  const assigned = await loadExamAssignments(scope, classId, exam);
  const assignment = isTrial
    ? least(assigned, ({ id }) => id)
    : assigned.find((each) => appliesTo(each, me));
  if (!assignment) throw new Problem("not-found");
  const key = { assignmentId: assignment.id, memberId: me.id };
  const [extension, sittings] = await Promise.all([
    db.extension.findUnique({ where: { assignmentId_memberId: key } }),
    db.examSitting.findMany({ where: key, orderBy: { round: "asc" } }),
  ]);
  // A trial can start at any time. That of a problem set is due after a day.
  const trialMs = assignment.timeLimit === null ? dayMs : assignment.timeLimit * minuteMs;
  const times = isTrial ? { ...assignment, opensAt: now, dueAt: now + trialMs } : assignment;
  const { current: sitting } = classifySittings(times, extension?.dueAt, sittings, now);
  const clock = computeExamClock(times, extension?.dueAt, sitting);
  return { me, isTrial, exam, assignment, key, sitting, clock };
}

export type OwnExam = Awaited<ReturnType<typeof requireOwnExam>>;

/**
 * Records that the solutions are out, if the viewer's time is over and nothing holds them back.
 * @returns whether the viewer may see the results of their own sitting
 */
export async function releaseResultsIfDue(
  scope: Scope,
  ownExam: OwnExam,
  now: number,
): Promise<boolean> {
  const { isTrial, exam, clock } = ownExam;
  // A sitting that has not started has no end, and no results.
  if (clock.endsAt === undefined) return false;
  if (isTrial) return now >= clock.endsAt;
  if (!isPastDue(now, clock.closesAt)) return false;
  return releaseSolutionsIfDue(scope.db, exam, now);
}

/**
 * Throws unless the work was made before the deadline. Work that was made in time but arrives late,
 * as after a lost connection, is stored for an instructor to review. `madeAt` comes from the
 * browser, so it is not trusted once the student has seen the solutions: the time of arrival counts
 * instead.
 */
export function requireWorkInTime({ sitting, clock }: OwnExam, madeAt: number, now: number): void {
  if (phaseOf(clock, now) === "waiting") throw new Problem("exam-not-open");
  const hasSeenSolutions = Boolean(sitting?.reviewedAt);
  const countsAsMadeAt = hasSeenSolutions ? now : madeAt;
  if (isPastDue(countsAsMadeAt, clock.dueAt)) throw new Problem("exam-over");
}
