/** Decides when an exam's students may see its solutions. */
import type { Queryable } from "@/lib/db";
import { isPastDue } from "../assignments/time";
import { notYetDue } from "../references/access";
import { clockOfSitting, sittingTerms } from "./clock";

/** Whether the exam is over in every section, with all extra time. Make-up sittings do not keep it open. */
export async function isClosed(db: Queryable, examId: string, now: number): Promise<boolean> {
  const where = { ...(await allSections(db, examId)), ...notYetDue(new Date(now)) };
  return (await db.assignment.count({ where })) === 0;
}

/** A query filter for an exam's assignments. With a single mission, each section has an exam of its own. */
async function allSections(db: Queryable, examId: string) {
  const select = { classId: true, item: true };
  const first = await db.assignment.findFirst({ where: { examId }, select });
  return first ? { ...first, examId: { not: null } } : { examId };
}

async function hasOpenMakeUp(db: Queryable, examId: string, now: number): Promise<boolean> {
  const makeUps = await db.examSitting.findMany({
    where: {
      round: { gt: 0 },
      member: { leftAt: null },
      assignment: await allSections(db, examId),
    },
    include: sittingTerms,
  });
  return makeUps.some((each) => !isPastDue(now, clockOfSitting(each).dueAt));
}

/** Whether nobody can sit the exam any more, unless they get a new make-up. */
export async function isOver(db: Queryable, examId: string, now: number): Promise<boolean> {
  return (await isClosed(db, examId, now)) && !(await hasOpenMakeUp(db, examId, now));
}

export async function areSolutionsShown(
  db: Queryable,
  { id, solutions }: { readonly id: string; readonly solutions: string },
  now: number,
): Promise<boolean> {
  return solutions !== "withheld" && (solutions === "after-close" ? isClosed : isOver)(db, id, now);
}

/** The seats in which a student has drawn this mission in an exam that does not show its solutions now. */
export async function seatsAwaitingSolution(
  db: Queryable,
  userId: string,
  mission: string,
  now: number,
) {
  const draws = await db.draw.findMany({
    where: { source: mission, task: { kind: "mission" }, member: { userId, role: "student" } },
    select: {
      task: { select: { exam: true } },
      member: { select: { id: true, classId: true, class: { select: { archivedAt: true } } } },
    },
  });
  const seats = [];
  for (const { task, member } of draws)
    if (task && !(await areSolutionsShown(db, task.exam, now))) seats.push(member);
  return seats;
}
