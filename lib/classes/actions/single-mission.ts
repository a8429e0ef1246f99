/**
 * The requests `assign` and `update-assignment` make an exam by giving a mission a time limit. The
 * interface no longer offers that, but programs may still send it.
 */
import { defaultSolutionPolicy } from "@/lib/contract/exam";
import type { Queryable } from "@/lib/db";
import { toTaskRows } from "../model/exam";
import { singleMissionRules } from "../model/exam-rules";
import { parseItem } from "../model/item";
import { missionIdOf } from "../model/kinds";

interface Row {
  readonly id: string;
  readonly classId: string;
  readonly item: string;
  readonly points: number;
  readonly timeLimit: number | null;
  readonly examId: string | null;
}

/** Creates, updates or removes the exam of a mission's assignment, to match its stored time limit. */
export async function matchTimeLimit(tx: Queryable, row: Row): Promise<void> {
  const { examId, timeLimit, points } = row;
  if (!examId) {
    if (timeLimit) await turnIntoExam(tx, row);
  } else if (timeLimit) await tx.examTask.updateMany({ where: { examId }, data: { points } });
  else await turnIntoHomework(tx, row.id, examId);
}

/** Students who have started the homework keep their variant and their attempts. */
async function turnIntoExam(tx: Queryable, { id, classId, item, points }: Row): Promise<void> {
  const pool = [missionIdOf(parseItem(item)) ?? ""];
  const { tasks } = await tx.exam.create({
    data: {
      classId,
      title: "",
      ...singleMissionRules,
      solutions: defaultSolutionPolicy,
      tasks: { create: toTaskRows([{ kind: "mission", points, pool }]) },
      assignments: { connect: { id } },
    },
    select: { tasks: { select: { id: true } } },
  });
  const where = { assignmentId: id };
  // An extension of homework would become days of extra time.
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
  for (const sittingId of new Map(started.map(({ memberId, id }) => [memberId, id])).values())
    await tx.draw.updateMany({
      where: { sittingId },
      data: { sittingId: null, taskId: null, hundredths: null },
    });
  await tx.examSitting.deleteMany({ where: { assignmentId } });
  await tx.assignment.update({ where: { id: assignmentId }, data: { examId: null } });
  await tx.exam.delete({ where: { id: examId } });
}
