import { viewerOf } from "@/lib/auth/viewer";
import { dayMs } from "@/lib/classes/basics/time";
import type { Scope } from "@/lib/classes/model/access";
import { saveAnswers, startExam } from "@/lib/classes/work/sitting";
import { sql } from "@/lib/db/sql";
import { assignSet } from "./class";

/**
 * Assigns sets that every student has answered, and returns their ids. All but the last are past
 * due. One student answers them, and the others get copies of the rows.
 */
export async function addAnsweredSets(
  teacher: Scope,
  userId: string,
  count: number,
): Promise<string[]> {
  const { db, classId } = teacher;
  const viewer = viewerOf(await db.user.findUniqueOrThrow({ where: { id: userId } }));
  const student = { ...teacher, viewer };
  const examIds: string[] = [];
  for (let week = 1; week <= count; week++) {
    const examId = await assignSet(teacher, `Week ${week}`);
    examIds.push(examId);
    const { standing, tasks } = await startExam(student, examId, { roomCode: "" });
    const sittingId = standing.sittingId!;
    const answers = tasks.map(({ id }) => ({ taskId: id, option: "a", answeredAt: Date.now() }));
    await saveAnswers(student, examId, { sittingId, answers });

    const others = sql`m."classId" = ${classId} AND m."role" = 'student' AND m."id" <> ${userId}`;
    await db.$sql.run(sql`
      INSERT INTO "ExamSitting" ("id", "assignmentId", "memberId", "round", "startedAt", "createdAt")
      SELECT s."id" || m."id", s."assignmentId", m."id", 0, s."startedAt", s."createdAt"
      FROM "ExamSitting" s, "ClassMember" m WHERE s."id" = ${sittingId} AND ${others}`);
    await db.$sql.run(sql`
      INSERT INTO "Draw" ("id", "assignmentId", "memberId", "sittingId", "taskId", "source", "seed", "causes",
        "parameters", "question", "solution", "comparedWith", "answer", "answeredAt", "createdAt")
      SELECT m."id" || d."id", d."assignmentId", m."id", d."sittingId" || m."id", d."taskId", d."source", d."seed", d."causes",
        d."parameters", d."question", d."solution", d."comparedWith", d."answer", d."answeredAt", d."createdAt"
      FROM "Draw" d, "ClassMember" m WHERE d."sittingId" = ${sittingId} AND ${others} ORDER BY m."id"`);
    if (week === count) continue;
    const dueAt = new Date(Date.now() - (count - week) * dayMs);
    await db.assignment.updateMany({ where: { examId }, data: { dueAt } });
  }
  return examIds;
}
