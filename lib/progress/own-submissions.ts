/**
 * The submissions that their author may see. Everything that reads submissions or passes for their
 * author starts here.
 *
 * The replay of an exam's task is an ordinary submission, which names the mission and has a verdict.
 * It is hidden until its student has opened the exam's results, and so is a score that an
 * instructor has set for the task. Archiving ends that wait, unless the exam withholds its solutions.
 * An exam of a single mission hides nothing.
 */
import * as z from "zod";
import type { Database } from "@/lib/db";
import { isExamOfTasks } from "@/lib/db/exam-kinds";
import { sql } from "@/lib/db/sql";

type Fragment = ReturnType<typeof sql>;

/** Joins each `entry` with every `draw` whose results are hidden from it. */
const hiddenDraws = sql`
  "ClassMember" entry
  JOIN "Class" owner ON owner."id" = entry."classId"
  JOIN "ExamSitting" sitting ON sitting."memberId" = entry."id"
  JOIN "Assignment" assigned ON assigned."id" = sitting."assignmentId"
  JOIN "Exam" exam ON exam."id" = assigned."examId" AND ${isExamOfTasks}
    AND (exam."solutions" = 'withheld' OR (owner."archivedAt" IS NULL AND sitting."reviewedAt" IS NULL))
  JOIN "Draw" draw ON draw."sittingId" = sitting."id"`;

const isHidden = (userId: string): Fragment => sql`
  EXISTS (
    SELECT 1 FROM ${hiddenDraws}
    JOIN "MissionRun" run ON run."drawId" = draw."id"
    LEFT JOIN "FinalReplay" replay ON replay."runId" = run."id"
    WHERE entry."userId" = ${userId} AND own."id" IN (run."submissionId", replay."submissionId"))`;

/** A subquery that takes the place of the table `Submission`. It needs an alias. */
export const ownSubmissions = (userId: string): Fragment =>
  sql`(SELECT * FROM "Submission" own WHERE own."userId" = ${userId} AND NOT ${isHidden(userId)})`;

const idRow = z.object({ id: z.string() });

/** The same rows, as a filter for Prisma's client. */
export async function ownSubmissionsFilter(db: Database, userId: string) {
  const hidden = await db.$sql.rows(
    idRow,
    sql`SELECT "id" FROM "Submission" own WHERE "userId" = ${userId} AND ${isHidden(userId)}`,
  );
  return { userId, NOT: { id: { in: hidden.map(({ id }) => id) } } };
}

/** The ids of the user's draws whose score they may not see yet. */
export async function hiddenDrawIds(db: Database, userId: string): Promise<Set<string>> {
  const hidden = await db.$sql.rows(
    idRow,
    sql`SELECT draw."id" FROM ${hiddenDraws} WHERE entry."userId" = ${userId}`,
  );
  return new Set(hidden.map(({ id }) => id));
}

/** A query filter for a class's history. It hides a task's score from its student for as long as the task is hidden. */
export async function ownChangesFilter(db: Database, userId: string) {
  const hidden = { id: { in: [...(await hiddenDrawIds(db, userId))] } };
  const exam = { tasks: { none: { draws: { some: hidden } } } };
  return {
    OR: [{ kind: { not: "task-score" } }, { member: { userId: { not: userId } } }, { exam }],
  };
}
