/**
 * An exam of a single mission is an assigned mission with a time limit. The requests `assign` and
 * `update-assignment` can set or remove that limit, and this file then creates or deletes the exam.
 * Only API clients send such requests, because the site's forms have no field for the limit.
 *
 * A draw is the variant of the mission that one student got. In an exam, it belongs to a sitting,
 * which is one student's try at the exam.
 */
import { defaultSolutionPolicy } from "@/lib/contract/exam";
import type { Queryable } from "@/lib/db";
import { parseKind, type StoredAssignment } from "../model/assignment-rows";
import { toTaskRows } from "../model/exam";
import type { FormValues } from "../model/terms-form";

/** Whether these terms make their mission an exam. */
export function asksForExam({ timeLimit }: FormValues): boolean {
  return timeLimit !== null;
}

/** Creates, updates or deletes the exam of an assignment whose terms have just been stored. */
export async function syncMissionExam(tx: Queryable, row: StoredAssignment): Promise<void> {
  const work = parseKind(row);
  if (work.kind === "mission" && asksForExam(row)) return turnIntoExam(tx, row, work.mission);
  if (work.kind !== "mission-exam") return;
  if (!asksForExam(row)) return turnIntoHomework(tx, row.id, work.exam);
  await tx.examTask.updateMany({ where: { examId: work.exam }, data: { points: row.points } });
}

/** Students who have started the homework keep their variant and their attempts. */
async function turnIntoExam(
  tx: Queryable,
  { id, classId, points }: StoredAssignment,
  mission: string,
): Promise<void> {
  const { tasks } = await tx.exam.create({
    data: {
      classId,
      title: "",
      solutions: defaultSolutionPolicy,
      tasks: { create: toTaskRows([{ kind: "mission", points, pool: [mission] }]) },
      assignments: { connect: { id } },
    },
    select: { tasks: { select: { id: true } } },
  });
  await tx.assignment.update({ where: { id }, data: { kind: "mission-exam" } });
  const where = { assignmentId: id };
  // In an exam, an extension means extra time. A homework extension would give days of it, so the
  // extensions are deleted.
  await tx.extension.deleteMany({ where });
  for (const draw of await tx.draw.findMany({ where, omit: { judging: true } })) {
    const { id: sittingId } = await tx.examSitting.create({
      data: { ...where, memberId: draw.memberId, round: 0, startedAt: draw.createdAt },
    });
    await tx.draw.update({ where: { id: draw.id }, data: { sittingId, taskId: tasks[0]?.id } });
  }
}

/** Each student keeps the variant and the attempts of their latest sitting. */
async function turnIntoHomework(
  tx: Queryable,
  assignmentId: string,
  examId: string,
): Promise<void> {
  const started = await tx.examSitting.findMany({
    where: { assignmentId, startedAt: { not: null }, member: { role: "student" } },
    orderBy: { round: "asc" },
  });
  // A later round replaces an earlier one in this map.
  const latestByStudent = new Map(started.map(({ memberId, id }) => [memberId, id]));
  for (const sittingId of latestByStudent.values()) {
    await tx.draw.updateMany({
      where: { sittingId },
      data: { sittingId: null, taskId: null, hundredths: null },
    });
  }
  await tx.examSitting.deleteMany({ where: { assignmentId } });
  await tx.assignment.update({
    where: { id: assignmentId },
    data: { kind: "mission", examId: null },
  });
  await tx.exam.delete({ where: { id: examId } });
}
