/**
 * Decides when an exam's students may see its solutions. Solutions are "out" once students could
 * see them. That is stored in `Exam.wereSolutionsOut`, so that a student who joins later does not
 * hide them again.
 */
import { max } from "d3-array";
import type { Queryable } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { dueMinuteMs } from "../basics/time";
import { loadAssignmentRows } from "../model/assignment-rows";
import { findClosingTime } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";
import { computeSittingClock, withSittingTerms } from "../model/exam-clock";
import { hasPaper } from "../model/kinds";
import { decide, guestStanding, type Hold, type ResultsReason } from "./decide";

/**
 * An exam of a single mission is stored as a separate exam for each section, so this finds the
 * assignments by their item, and not by the exam's id.
 */
async function loadSections(db: Queryable, examId: string) {
  const select = { classId: true, item: true };
  const first = await db.assignment.findFirst({ where: { examId }, select });
  if (!first) return [];
  const where = { ...first, examId: { not: null } };
  return db.assignment.findMany({ where, include: { extensions: true } });
}

type Sections = Awaited<ReturnType<typeof loadSections>>;

/** The time from which none of these sittings takes more work. */
async function findEnd(db: Queryable, sections: Sections, which: object): Promise<number> {
  const assignmentId = { in: sections.map(({ id }) => id) };
  const sittings = await db.examSitting.findMany({
    where: { ...which, member: entriesThatAre.present, assignmentId },
    include: withSittingTerms,
  });
  return max(sittings, (each) => computeSittingClock(each).dueAt + dueMinuteMs) ?? 0;
}

const makeUps = { round: { gt: 0 } };

/** Extra time can resume a sitting after the exam's own end. Make-up sittings do not keep it open. */
async function findClosing(db: Queryable, sections: Sections): Promise<number> {
  const resumed = await findEnd(db, sections, { round: 0, pausedSeconds: { gt: 0 } });
  return Math.max(resumed, ...sections.map(findClosingTime));
}

/** Whether the exam is over in every section. */
export async function isClosed(db: Queryable, examId: string, now: number): Promise<boolean> {
  return now >= (await findClosing(db, await loadSections(db, examId)));
}

/** Whether nobody can sit the exam any more, unless they get a new make-up. */
export async function isOver(db: Queryable, examId: string, now: number): Promise<boolean> {
  const sections = await loadSections(db, examId);
  return now >= Math.max(await findClosing(db, sections), await findEnd(db, sections, makeUps));
}

/**
 * Whether a student has not started the exam, and has neither an excuse nor an override. A roster
 * entry without an account does not count, because it cannot be given a make-up.
 */
async function hasAbsentee(db: Queryable, examId: string): Promise<boolean> {
  const first = await db.assignment.findFirst({ where: { examId } });
  if (!first) return false;
  const { classId, item } = first;
  const assignment = { classId, item };
  const students = await db.classMember.findMany({
    where: {
      classId,
      role: "student",
      userId: { not: null },
      ...entriesThatAre.present,
      sittings: { none: { assignment, startedAt: { not: null } } },
      adjustments: { none: { assignment, undoneAt: null } },
    },
    select: { id: true, section: true },
  });
  const rows = await loadAssignmentRows(db, classId);
  const sections = rows.filter((row) => row.item === item && hasPaper(row));
  return students.some((student) => sections.some((row) => appliesTo(row, student)));
}

interface SolutionState {
  readonly id: string;
  readonly solutions: string;
  readonly wereSolutionsOut: boolean | null;
}

/** The holds on the results of an exam or a problem set. */
export async function loadResultsHolds(db: Queryable, exam: SolutionState): Promise<Hold[]> {
  const { id, solutions, wereSolutionsOut } = exam;
  const hold = (reason: ResultsReason, until = Infinity): Hold => ({
    reason,
    audience: { kind: "everybody" },
    kinds: ["results"],
    until,
  });
  if (solutions === "withheld") return [hold("withheld")];

  const sections = await loadSections(db, id);
  // One student's extension does not hide the answers that their classmates already have.
  const counted = sections.map((each) =>
    wereSolutionsOut && each.kind === "problem-set" ? { ...each, extensions: [] } : each,
  );
  const holds = [hold("open", await findClosing(db, counted))];
  if (solutions === "after-close") return holds;

  holds.push(hold("make-up", await findEnd(db, sections, makeUps)));
  // Solutions that are out stay out when somebody joins late. Null marks an exam from release 1.1
  // or earlier, which did not wait for absent students.
  if (wereSolutionsOut === false && (await hasAbsentee(db, id))) holds.push(hold("absentee"));
  return holds;
}

/** Why the exam's solutions are hidden. Undefined if they may be shown. */
export async function findSolutionHold(
  db: Queryable,
  exam: SolutionState,
  now: number,
): Promise<ResultsReason | undefined> {
  const holds = await loadResultsHolds(db, exam);
  const decision = decide(holds, guestStanding, { kind: "results", id: exam.id }, now);
  return decision === "open" ? undefined : (decision.reason as ResultsReason);
}

export async function areSolutionsShown(
  db: Queryable,
  exam: SolutionState,
  now: number,
): Promise<boolean> {
  return (await findSolutionHold(db, exam, now)) === undefined;
}

/**
 * Checks whether the solutions may be shown, and if so, records that they are out. Solutions can
 * become visible just because time passes, and no code runs at that moment. So any code that hands
 * them out must call this.
 * @returns whether the solutions are shown
 */
export async function releaseSolutionsIfDue(
  db: Queryable,
  exam: SolutionState,
  now: number,
): Promise<boolean> {
  const isShown = await areSolutionsShown(db, exam, now);
  if (isShown && !exam.wereSolutionsOut) await markSolutionsOut(db, exam.id).catch(ignoreFullDisk);
  return isShown;
}

/**
 * Records that the solutions are out. It does nothing if no student has started the exam, because
 * then nobody has solutions to see.
 */
async function markSolutionsOut(db: Queryable, id: string): Promise<void> {
  const started = { startedAt: { not: null }, member: { role: "student" } };
  await db.exam.updateMany({
    where: { id, assignments: { some: { sittings: { some: started } } } },
    data: { wereSolutionsOut: true },
  });
}

/** Records solutions that are out now, before a change that may hide them. */
export async function recordSolutionsOut(db: Queryable, exam: SolutionState): Promise<void> {
  if (await areSolutionsShown(db, exam, Date.now())) await markSolutionsOut(db, exam.id);
}

/**
 * Call this before scheduling a make-up, which would normally hide the solutions until it ends. If
 * they are already out, this changes the policy to "after-close", so that they stay visible.
 */
export async function keepSolutionsOut(db: Queryable, id: string): Promise<void> {
  const exam = await db.exam.findUniqueOrThrow({ where: { id } });
  if (!(await releaseSolutionsIfDue(db, exam, Date.now()))) return;
  await db.exam.updateMany({
    where: { id, wereSolutionsOut: true },
    data: { solutions: "after-close" },
  });
}

/** The missions that a student has drawn in exams. */
export async function listDrawnMissions(db: Queryable, userId: string, mission?: string) {
  const draws = await db.draw.findMany({
    where: { source: mission, task: { kind: "mission" }, member: { userId, role: "student" } },
    select: {
      source: true,
      task: { select: { exam: true } },
      member: { select: { id: true, class: { select: { archivedAt: true } } } },
    },
  });
  return draws.map(({ source, task, member }) => ({
    mission: source,
    exam: task!.exam,
    entryId: member.id,
    isArchived: member.class.archivedAt !== null,
  }));
}

/** Does {@link releaseSolutionsIfDue} for each exam in which a student has drawn this mission. */
export async function releaseMissionIfDue(
  db: Queryable,
  userId: string,
  mission: string,
): Promise<void> {
  for (const { exam } of await listDrawnMissions(db, userId, mission))
    await releaseSolutionsIfDue(db, exam, Date.now());
}

/** Records whether the solutions are out for each exam from release 1.1 or earlier, which did not. */
export async function recordAllSolutionsOut(db: Queryable): Promise<void> {
  const where = { wereSolutionsOut: null };
  for (const exam of await db.exam.findMany({ where })) await recordSolutionsOut(db, exam);
  await db.exam.updateMany({ where, data: { wereSolutionsOut: false } });
}

/** Those of these exams whose solutions students may see now. */
export async function listShownExams(
  db: Queryable,
  ids: readonly string[],
  now: number,
): Promise<string[]> {
  const shown: string[] = [];
  for (const exam of await db.exam.findMany({ where: { id: { in: [...ids] } } }))
    if (await areSolutionsShown(db, exam, now)) shown.push(exam.id);
  return shown;
}
