/**
 * The steps of a random semester that answer a quiz's questions and repair their keys. A model of its
 * own, which knows options only by their texts, says what each answer must earn.
 */
import { expect } from "vitest";
import { actions } from "@/lib/classes/actions";
import { examItem } from "@/lib/classes/model/item";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { choose, quiz } from "@/lib/classes/testing/exams";
import { findOptionIds } from "@/lib/classes/testing/quiz";
import { getStudentResults } from "@/lib/classes/work/exam-results";
import type { ExamPaper } from "@/lib/contract/exam";
import { pick, type Step, type Student, type Semester } from "./semester";

/** Options are written as their texts in alphabetical order, such as "XY". */
interface Model {
  /** By `<sitting id> <question id>`. */
  readonly answers: Map<string, string>;
  /** By question id. */
  readonly repairs: Map<string, { isFullCredit: boolean; ticked: string }>;
}

const models = new WeakMap<Semester, Model>();

function modelOf(semester: Semester): Model {
  if (!models.has(semester)) models.set(semester, { answers: new Map(), repairs: new Map() });
  return models.get(semester)!;
}

/** Everybody gets both questions, in their own order. */
export const quizPool = { kind: "question", count: 2, points: 5, pool: quiz.map(({ id }) => id) };

export async function answerQuiz(
  semester: Semester,
  student: Student,
  paper: ExamPaper,
  die: number,
) {
  for (const task of paper.tasks.filter((each) => each.kind === "question")) {
    const written = quiz.find(({ prompt }) => prompt === task.question.prompt.en);
    if (!written) continue;
    const answer = pick(written.several ? ["XY", "YZ", "Y"] : ["X", "Y", "Z"], die);
    await choose(student, semester.exam.examId, paper, task, [...answer]);
    modelOf(semester).answers.set(`${paper.standing.sittingId} ${written.id}`, answer);
  }
}

export const repairKey: Step = async (semester, { what, how }) => {
  const { teacher, exam } = semester;
  const { examId } = exam;
  const source = pick(quiz, what).id;
  const correction = pick(["ticked-key", "ticked-key", "full-credit", "none"], how);
  const ticked = pick(["Y", "YZ", "XY", "X", ""], what >> 1);
  const options = await findOptionIds(teacher, examId, source, [...ticked]);
  await actions["correct-entry"](teacher, { examId, source, correction, options });

  const { repairs } = modelOf(semester);
  const isFullCredit = correction === "full-credit";
  if (correction === "none") repairs.delete(source);
  else repairs.set(source, { isFullCredit, ticked });
  return { items: [examItem(examId)], onlyUp: isFullCredit };
};

/** Each answer to a quiz's question earns what the model says, and is shown with the model's key. */
export async function expectKeysApplied(semester: Semester): Promise<void> {
  const { teacher, exam } = semester;
  const { answers, repairs } = modelOf(semester);
  for (const { student, sittingId } of (await getExamOverview(teacher, exam.examId)).rows) {
    const { tasks } = await getStudentResults(teacher, exam.examId, student.id);
    for (const task of tasks.filter((each) => each.kind === "question")) {
      const written = quiz.find(({ id }) => id === task.source);
      if (!written) continue;
      const repair = repairs.get(written.id);
      const key = repair?.ticked ?? written.key.join("");
      const answer = answers.get(`${sittingId} ${written.id}`) ?? "nothing";
      const isRight = written.several ? answer === key : key.includes(answer);
      if (!task.isSet) {
        expect(task.share, `${answer} under the key ${key}`).toBe(
          repair?.isFullCredit || isRight ? 1 : 0,
        );
      }

      const right = task.question.options.filter(({ id }) => task.solution.answer.includes(id));
      const shown = task.isKeyInDoubt ? [] : right.map(({ text }) => text.en).sort();
      expect(shown.join(""), "the key that is shown").toBe(key);
    }
  }
}
