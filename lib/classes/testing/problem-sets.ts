/** Fixtures for the tests of problem sets. Not part of the product. */
import { actions } from "../actions";
import type { Scope } from "../model/access";
import { requireExam } from "../model/exam";
import { inMinutes } from "./exams";

/** Assigns a problem set. By default, it has two generated questions of 5 points, and is due in a day. */
export async function problemSetOf(teacher: Scope, changes: object = {}) {
  const { db, classId } = teacher;
  const settings = {
    title: "Week 1",
    problemSet: {},
    times: [{ opens: "", closes: inMinutes(1440) }],
    tasks: [{ kind: "question", count: 2, points: 5, pool: ["remainder", "modulo"] }],
    ...changes,
  };
  const { id: examId } = await actions["save-exam"](teacher, settings);
  const { id } = await db.assignment.findFirstOrThrow({ where: { examId } });
  const { tasks } = await requireExam(db, classId, examId);
  return { examId, assignmentId: id, taskIds: tasks.map((task) => task.id), settings };
}
