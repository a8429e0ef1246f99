/**
 * Decides when an exam's students may see its solutions. Solutions are "out" once students could
 * see them. That is stored in `Exam.wereSolutionsOut`, so that a student who joins later does not
 * hide them again.
 *
 * A sitting is one student's attempt at the exam, and a make-up is an additional sitting at another
 * time. A seat is an entry of a class's roster.
 */
import type { Queryable } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { dayMs, isPastDue } from "../basics/time";
import { loadAssignmentRows } from "../model/assignment-rows";
import { notYetDue } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { computeSittingClock, withSittingTerms } from "../model/exam-clock";
import { hasPaper } from "../model/kinds";

/**
 * Whether the exam is over in every section, with all extra time. Make-up sittings do not
 * keep it open. A problem set is over once it takes no more late answers from anybody.
 */
export async function isClosed(db: Queryable, examId: string, now: number): Promise<boolean> {
  const { allSections, lateDays } = await loadSections(db, examId);
  const openSections = await db.assignment.count({
    where: { ...allSections, ...notYetDue(new Date(now - lateDays * dayMs)) },
  });
  return openSections === 0;
}

/**
 * `allSections` is a query filter for an exam's assignments. An exam of a single mission is stored
 * as a separate exam for each section, so the filter matches the assigned item, not the exam's id.
 */
async function loadSections(db: Queryable, examId: string) {
  const select = { classId: true, item: true, lateDays: true };
  const first = await db.assignment.findFirst({ where: { examId }, select });
  if (!first) return { allSections: { examId }, lateDays: 0 };
  const { classId, item, lateDays } = first;
  return { allSections: { classId, item, examId: { not: null } }, lateDays: lateDays ?? 0 };
}

async function hasOpenMakeUp(db: Queryable, examId: string, now: number): Promise<boolean> {
  const makeUps = await db.examSitting.findMany({
    where: {
      round: { gt: 0 },
      member: { leftAt: null },
      assignment: (await loadSections(db, examId)).allSections,
    },
    include: withSittingTerms,
  });
  return makeUps.some((each) => !isPastDue(now, computeSittingClock(each).dueAt));
}

/** Whether nobody can sit the exam any more, unless they get a new make-up. */
export async function isOver(db: Queryable, examId: string, now: number): Promise<boolean> {
  return (await isClosed(db, examId, now)) && !(await hasOpenMakeUp(db, examId, now));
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
      leftAt: null,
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

/**
 * The reason why an exam's solutions are hidden:
 * - `withheld`: an instructor has chosen to hide them
 * - `open`: the exam has not ended in every section
 * - `make-up`: a make-up has not ended
 * - `absentee`: a student has missed the exam, and may still get a make-up
 */
export type SolutionHold = "withheld" | "open" | "make-up" | "absentee";

/** Returns undefined if the solutions may be shown. */
export async function findSolutionHold(
  db: Queryable,
  exam: SolutionState,
  now: number,
): Promise<SolutionHold | undefined> {
  if (exam.solutions === "withheld") return "withheld";
  if (!(await isClosed(db, exam.id, now))) return "open";
  if (exam.solutions === "after-close") return undefined;
  if (await hasOpenMakeUp(db, exam.id, now)) return "make-up";
  // Solutions that are out stay out when somebody joins late.
  if (exam.wereSolutionsOut === true) return undefined;
  // Null marks an exam from release 1.1 or earlier. Those releases did not wait for absent
  // students, so its solutions are already out.
  if (exam.wereSolutionsOut === null) return undefined;
  return (await hasAbsentee(db, exam.id)) ? "absentee" : undefined;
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

/** The exams in which a student has drawn this mission, each with their seat in its class. */
async function listExamsWithMission(db: Queryable, userId: string, mission: string) {
  const draws = await db.draw.findMany({
    where: { source: mission, task: { kind: "mission" }, member: { userId, role: "student" } },
    select: {
      task: { select: { exam: true } },
      member: { select: { id: true, classId: true, class: { select: { archivedAt: true } } } },
    },
  });
  return draws.map(({ task, member }) => ({ exam: task!.exam, seat: member }));
}

/** The seats in which a student has drawn this mission in an exam that hides its solutions now. */
export async function listSeatsAwaitingSolution(
  db: Queryable,
  userId: string,
  mission: string,
  now: number,
) {
  const seats = [];
  for (const { exam, seat } of await listExamsWithMission(db, userId, mission)) {
    const hold = await findSolutionHold(db, exam, now);
    if (hold !== undefined) seats.push({ ...seat, hold });
  }
  return seats;
}

/** Does {@link releaseSolutionsIfDue} for each exam in which a student has drawn this mission. */
export async function releaseMissionIfDue(
  db: Queryable,
  userId: string,
  mission: string,
): Promise<void> {
  for (const { exam } of await listExamsWithMission(db, userId, mission))
    await releaseSolutionsIfDue(db, exam, Date.now());
}

/** Records whether the solutions are out for each exam from release 1.1 or earlier, which did not. */
export async function recordAllSolutionsOut(db: Queryable): Promise<void> {
  const where = { wereSolutionsOut: null };
  for (const exam of await db.exam.findMany({ where })) await recordSolutionsOut(db, exam);
  await db.exam.updateMany({ where, data: { wereSolutionsOut: false } });
}
