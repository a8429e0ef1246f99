/** The steps of a random semester that concern its problem set. */
import { expect } from "vitest";
import { actions } from "@/lib/classes/actions";
import { dayMs, isPastDue } from "@/lib/classes/basics/time";
import type { Scope } from "@/lib/classes/model/access";
import { listAssignments } from "@/lib/classes/model/assignments";
import { requireExam } from "@/lib/classes/model/exam";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { answer, optionFor, sit } from "@/lib/classes/testing/exams";
import { openExamResults } from "@/lib/classes/work/exam-results";
import { saveAnswers } from "@/lib/classes/work/sitting";
import { pick, type Step, type Student } from "./semester";

async function findSet(teacher: Scope) {
  const assignments = await listAssignments(teacher);
  return assignments.find((each) => each.kind === "problem-set")!;
}

async function readScore(student: Student, item: string) {
  const { work } = await getStudentRecord(student, student.memberId);
  const result = work.find(({ assignment }) => assignment.item === item)?.result;
  return [result?.score, result?.earned];
}

export const problemSetSteps = {
  /** Saving an answer must tell the student nothing about it. */
  async answerSet({ teacher }, { what, how }, student) {
    const { exam: examId, item } = await findSet(teacher);
    const paper = await sit(student, examId);
    const before = await readScore(student, item);
    for (const index of paper.tasks.keys())
      if (index !== what % 4) await answer(student, examId, paper, index, (how >> index) % 3 > 0);
    expect(await readScore(student, item), "the score after a save").toEqual(before);
    return { userId: student.viewer.id, items: [item], onlyUp: true };
  },
  async checkSet({ teacher }, { what, how }, student) {
    const { exam: examId, item } = await findSet(teacher);
    const { standing, tasks } = await sit(student, examId);
    const task = pick(tasks, what);
    if (task.kind !== "question") throw new Error("A problem set has only questions.");
    const check = { taskId: task.id, option: optionFor(task.question, how % 3 > 0) };
    await saveAnswers(student, examId, { sittingId: standing.sittingId!, answers: [], check });
    return { userId: student.viewer.id, items: [item], onlyUp: true };
  },
  async handInSet({ teacher }, _dice, student) {
    const { exam: examId, item } = await findSet(teacher);
    const { sittingId = "" } = (await sit(student, examId)).standing;
    await saveAnswers(student, examId, { sittingId, answers: [], handIn: true });
    return { userId: student.viewer.id, items: [item], onlyUp: true };
  },
  /** Nobody gets the solutions while anybody can still answer. */
  async openSetResults({ teacher }, _dice, student) {
    const { exam: examId } = await findSet(teacher);
    await openExamResults(student, examId);
    for (const { result, assignment } of (await getExamOverview(teacher, examId)).rows) {
      const closesAt = Number(result.dueAt) + Number(assignment.lateDays) * dayMs;
      expect(isPastDue(Date.now(), closesAt), "closed for every student").toBe(true);
    }
  },
  async repairSet({ teacher }, { what, how }) {
    const { exam: examId, item } = await findSet(teacher);
    const task = pick((await requireExam(teacher.db, teacher.classId, examId)).tasks, what);
    const correction = pick(["full-credit", "none"], how >> 1);
    if (how % 2)
      await actions["drop-task"](teacher, { examId, taskId: task.id, dropped: how % 3 > 0 });
    else await actions["correct-entry"](teacher, { examId, source: task.pool[0], correction });
    return { items: [item] };
  },
} satisfies Record<string, Step>;
