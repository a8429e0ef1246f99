/**
 * Finds out whether an exam is in progress, during which hints and solutions are withheld. A seat
 * is a student's entry in a class's roster, and a sitting is one student's attempt at an exam.
 *
 * A problem set is open for days, so it withholds nothing but its own answers.
 */
import type { Database } from "@/lib/db";
import { ofExamKind, timedExams } from "@/lib/db/exam-kinds";
import { dayMs } from "../basics/time";
import { notYetDue } from "../model/assignments";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { missionItem } from "../model/item";

type Seats = readonly { readonly id: string; readonly classId: string }[];
/** The students whose exams count. A guest may be any student who has signed out. */
type Examinees = Seats | "all-students";
type SittingFilter = NonNullable<Parameters<Database["examSitting"]["count"]>[0]>["where"];

/** No sitting lasts longer than this: at most a day of time limit, plus a day of extra time. */
const longestSittingMs = 2 * dayMs;

/**
 * Whether one of these students' classes is between an exam's first opening and its last section's end.
 */
async function isExamOpen(
  db: Database,
  examinees: Examinees,
  now: Date,
  examIds: string[] | undefined,
): Promise<boolean> {
  const id =
    examinees === "all-students" ? undefined : { in: examinees.map(({ classId }) => classId) };
  const unfinished = await db.assignment.findMany({
    where: {
      exam: ofExamKind("exam"),
      examId: examIds && { in: examIds },
      class: { id, archivedAt: null },
      ...notYetDue(now),
    },
    select: { item: true },
  });
  if (unfinished.length === 0) return false;
  // One section may have opened, while a different one has not finished.
  const opened = { item: { in: unfinished.map(({ item }) => item) }, opensAt: { lte: now } };
  return (await db.assignment.count({ where: opened })) > 0;
}

async function hasRunningSitting(db: Database, now: Date, where: SittingFilter): Promise<boolean> {
  const sittings = await db.examSitting.findMany({ where, include: withSittingTerms });
  return sittings.some((each) => phaseOf(computeSittingClock(each), now.getTime()) === "running");
}

/**
 * Whether the clock of one of these students is running.
 * @param kinds whether an exam of a single mission counts too
 * @param examIds limits the search to these exams
 */
export function isClockRunning(
  db: Database,
  examinees: Examinees,
  now: Date,
  kinds: "exams-of-tasks" | "all-exams",
  examIds?: string[],
): Promise<boolean> {
  return hasRunningSitting(db, now, {
    startedAt: { gt: new Date(now.getTime() - longestSittingMs) },
    handedInAt: null,
    member: { role: "student", class: { archivedAt: null } },
    assignment: {
      exam: kinds === "all-exams" ? timedExams : ofExamKind("exam"),
      examId: examIds && { in: examIds },
    },
    memberId: examinees === "all-students" ? undefined : { in: examinees.map(({ id }) => id) },
  });
}

/**
 * Whether an exam of several tasks is running for these students: while it is open in their class,
 * and during their own make-up exam.
 * @param examIds limits the search to these exams
 */
export async function isExamRunning(
  db: Database,
  examinees: Examinees,
  now: Date,
  examIds?: string[],
): Promise<boolean> {
  if (await isExamOpen(db, examinees, now, examIds)) return true;
  return isClockRunning(db, examinees, now, "exams-of-tasks", examIds);
}

/** Whether one of the seats is sitting an exam that consists of this mission. */
export function isSittingMission(
  db: Database,
  seats: Seats,
  mission: string,
  now: Date,
): Promise<boolean> {
  return hasRunningSitting(db, now, {
    memberId: { in: seats.map(({ id }) => id) },
    assignment: { item: missionItem(mission) },
  });
}
