import Papa from "papaparse";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { examQuestionsOf, parseQuiz } from "@/lib/content/read/quiz";
import type { ExamQuestion } from "@/lib/content/model/types";
import type { ExamPaper } from "@/lib/contract/exam";
import { randomFrom, stream } from "@/lib/sim/random/streams";
import { examContent } from "@/lib/site/exam-content";
import { onOneDatabase } from "@/tests/helpers/databases";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { listAffected } from "../course/affected";
import { listCourseProblems } from "../course/problems";
import { recordPublished } from "../course/published";
import { listChanges } from "../history/list";
import type { Scope } from "../model/access";
import { findDifference } from "../model/compare-questions";
import { writeCsvByQuestion } from "../reports/exam-csv";
import { getExamOverview } from "../reports/exam-overview";
import {
  findQuestionsSharedWithSets,
  findReleasedQuestions,
  listEndangeredExams,
} from "../secrecy/secret-questions";
import { enroll, newClass } from "../testing";
import { examOf, inMinutes, sit } from "../testing/exams";
import { problemSetOf } from "../testing/problem-sets";
import { openExamResults } from "./exam-results";
import { saveAnswers } from "./sitting";

const course = vi.hoisted(() => ({ questions: [] as ExamQuestion[] }));
vi.mock("@/lib/content", () => ({
  getExamQuestions: async () => course.questions,
  getGenerators: async () => [],
  getGeneratorScript: async () => null,
}));
vi.mock("@/lib/site/missions", () => ({ missionOf: async () => undefined }));

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const expectRefusal = (request: Promise<unknown>, code: string) =>
  expect(request).rejects.toMatchObject({ code });

/** A question with the options X, Y and Z. Its key has the right ones, such as "XY". */
interface Written {
  id: string;
  prompt: string | { en: string; zh: string };
  kind: string;
  examOnly: boolean;
  key: string;
}

function writeQuiz(written: readonly Written[]): void {
  const questions = written.map(({ key, ...question }) => ({
    ...question,
    options: ["X", "Y", "Z"].map((text, index) => ({
      id: `secret-${index}`,
      text,
      correct: key.includes(text),
      explanation: "A secret reason",
    })),
  }));
  course.questions = examQuestionsOf(
    parseQuiz(JSON.stringify({ questions }), "quiz.yaml").value!,
    "intro",
  );
}

const listQuestions = ({ tasks }: ExamPaper) => tasks.filter((task) => task.kind === "question");
const listPrompts = (paper: ExamPaper): string[] =>
  listQuestions(paper).map(({ question }) => question.prompt.en);

/** Sends the options in reverse order, which must not matter. */
function answerAll(
  student: Scope,
  examId: string,
  paper: ExamPaper,
  choose: (prompt: string) => string,
) {
  const answers = listQuestions(paper).map(({ id: taskId, question }) => {
    const texts = choose(question.prompt.en);
    const ids = question.options.flatMap(({ id, text }) => (texts.includes(text.en) ? id : []));
    return { taskId, option: ids.reverse().join(), answeredAt: Date.now() };
  });
  return saveAnswers(student, examId, { sittingId: paper.standing.sittingId!, answers });
}

it("reports a generator whose right answer was not among a student's options", () => {
  const generate = (prompt: string, right: string) => ({
    question: {
      given: [],
      prompt: { en: prompt, zh: prompt },
      options: [{ id: "a", text: { en: right, zh: right } }],
    },
    solution: { answer: "a", reasons: {} },
  });
  expect(findDifference("sum", generate("1+1", "3"), generate("1+1", "2"))).toBe("text");
  expect(findDifference("sum", generate("1+1", "2"), generate("1+2", "3"))).toBeNull();
});

onOneDatabase("an exam of a quiz's questions", (databases) => {
  /** The questions q0, q2 and so on have several right options. Each earns one point. */
  async function setUp(count: number, size: number, changes: object = {}) {
    const quiz = Array.from({ length: size }, (_, n): Written => ({
      id: `q${n}`,
      prompt: `q${n}`,
      examOnly: true,
      ...(n % 2 === 0 ? { kind: "multiple", key: "XY" } : { kind: "single", key: "X" }),
    }));
    writeQuiz(quiz);
    const teacher = { ...(await newClass(await databases.fresh())), examContent };
    await recordPublished(teacher);
    const task = { kind: "question", count, points: 1, pool: quiz.map(({ id }) => `intro/${id}`) };
    const exam = await examOf(teacher, { tasks: [task], ...changes });
    const getOverview = () => getExamOverview(teacher, exam.examId);
    const listNotices = async () =>
      (await listCourseProblems(teacher)).map(
        ({ question }) => `${question?.source} ${question?.change}`,
      );
    return { ...exam, teacher, quiz, task, getOverview, listNotices, ada: await enroll(teacher) };
  }

  it("asks 100 of 130, hides their keys, and starts a make-up with the other 30", async () => {
    const { teacher, ada, examId, assignmentId, quiz, getOverview } = await setUp(100, 130);
    const paper = await sit(ada, examId);
    expect(new Set(listPrompts(paper)).size).toBe(100);
    expect(JSON.stringify(paper)).not.toMatch(/secret|correct|intro\//);
    await answerAll(ada, examId, paper, (prompt) => quiz.find(({ id }) => id === prompt)!.key);
    wait(62);
    const { score, tasks } = await openExamResults(ada, examId);
    expect(score).toBe(100);
    expect(new Set(tasks.map(({ answer }) => answer))).toEqual(
      new Set(["a", "b", "c", "a,b", "a,c", "b,c"]),
    );
    const csv = writeCsvByQuestion(await getOverview(), "en");
    const [row] = Papa.parse<Record<string, string>>(csv, { header: true }).data;
    for (const { id } of quiz)
      expect(row?.[`intro/${id}`]).toBe(listPrompts(paper).includes(id) ? "1" : "");

    await actions["make-up"](teacher, {
      assignmentId,
      memberId: ada.memberId,
      opens: inMinutes(0),
    });
    const again = listPrompts(await sit(ada, examId));
    expect(new Set(again).size).toBe(100);
    expect(new Set([...again, ...listPrompts(paper)]).size).toBe(130);
  });

  it("refuses too many tasks or too few questions, and needs a drop after losing one", async () => {
    const { teacher, ada, examId, task, taskIds, quiz } = await setUp(3, 3);
    const addPool = (count: number) => examOf(teacher, { tasks: [task, { ...task, count }] });
    await expectRefusal(addPool(1), "exam-too-few-questions");
    await expectRefusal(addPool(98), "exam-too-many-tasks");
    writeQuiz(quiz.slice(1));
    expect(JSON.stringify(await listAffected(teacher))).toContain("cannot start");
    await expectRefusal(sit(ada, examId), "exam-task-missing");
    await actions["drop-task"](teacher, { examId, taskId: taskIds[0], dropped: true });
    expect(listPrompts(await sit(ada, examId)).sort()).toEqual(["q1", "q2"]);
  });

  it("repeats a question only in an exam that release 1.1 stored so", async () => {
    const task = { kind: "question", points: 1, pool: ["intro/q1"] };
    const { teacher, ada, examId, settings } = await setUp(2, 2);
    const saveTasks = (tasks: object[]) =>
      actions["save-exam"](teacher, { ...settings, examId, tasks });
    await expectRefusal(saveTasks([task, task]), "exam-too-few-questions");
    await ada.db.examTask.updateMany({ data: { pool: JSON.stringify(task.pool) } });
    // The form sends the stored tasks with a count when it changes only the times.
    await saveTasks([{ ...task, count: 2 }]);
    expect(listPrompts(await sit(ada, examId))).toEqual(["q1", "q1"]);
    const { id: classId } = await actions.copy(teacher, { name: "Next", firstDue: "2027-10-01" });
    expect(await ada.db.examTask.count({ where: { exam: { classId } } })).toBe(2);
    expect(await ada.db.assignment.findFirst({ where: { classId } })).toMatchObject({ points: 2 });
  });

  it("takes several options, or none, only where the question allows them", async () => {
    const { ada, examId } = await setUp(2, 2);
    const paper = await sit(ada, examId);
    await expectRefusal(
      answerAll(ada, examId, paper, () => "XY"),
      "bad-request",
    );
    for (const choice of ["XY", ""]) {
      wait(1);
      await answerAll(ada, examId, paper, (prompt) => (prompt === "q0" ? choice : "X"));
    }
    wait(62);
    const { score, tasks } = await openExamResults(ada, examId);
    expect([score, tasks.map(({ state }) => state).sort()]).toEqual([1, ["graded", "unanswered"]]);
  });

  it("reports a new key, an edit and a published question, until the instructor decides", async () => {
    const { teacher, ada, examId, quiz, listNotices } = await setUp(4, 4);
    await sit(ada, examId);
    const translation = { prompt: { en: "q3", zh: "第三题" } };
    const edits = [{ key: "Z" }, { prompt: "Edited" }, { examOnly: false }, translation];
    writeQuiz(quiz.map((question, n) => ({ ...question, ...edits[n] })));
    expect((await listAffected(teacher))[0]?.lines).toHaveLength(3);
    await recordPublished(teacher);
    expect(await listAffected(teacher)).toEqual([]);
    expect(await listNotices()).toEqual(["intro/q0 key", "intro/q1 text", "intro/q2 public"]);
    for (const { id } of quiz) {
      await actions["correct-entry"](teacher, {
        examId,
        source: `intro/${id}`,
        correction: "keep",
      });
    }
    await recordPublished(teacher);
    expect(await listNotices()).toEqual(["intro/q2 public"]);
  });

  it("repairs a reworded question, whose other notice ends separately", async () => {
    const { teacher, ada, examId, quiz, listNotices, getOverview } = await setUp(1, 1);
    await answerAll(ada, examId, await sit(ada, examId), () => "Z");
    writeQuiz([{ ...quiz[0]!, prompt: "Edited", key: "Z", examOnly: false }]);
    const entry = { examId, source: "intro/q0" };
    await actions["correct-entry"](teacher, { ...entry, correction: "keep", notice: "public" });
    expect(await listNotices()).toEqual(["intro/q0 key-and-prompt"]);
    await actions["correct-entry"](teacher, { ...entry, correction: "new-key" });
    expect((await getOverview()).rows).toMatchObject([{ score: 1 }]);
    expect(await listNotices()).toEqual([]);
  });

  it("quotes a question in its notice, and in the history as it was at the repair", async () => {
    const { teacher, ada, examId, quiz } = await setUp(1, 1, { solutions: "withheld" });
    await answerAll(ada, examId, await sit(ada, examId), () => "Z");
    wait(62);
    writeQuiz([{ ...quiz[0]!, prompt: { en: "Is `a`\nset?", zh: "长".repeat(200) }, key: "Z" }]);
    const [notice] = await listCourseProblems(teacher);
    expect(notice?.text.en).toContain("“Is a set?” (intro/q0)");
    await actions["correct-entry"](teacher, { examId, source: "intro/q0", correction: "new-key" });
    writeQuiz(quiz);
    const [repair] = await listChanges(teacher, { kind: "new-key" });
    expect(repair?.values[0]?.label).toEqual({
      en: "“Is a set?” (intro/q0)",
      zh: `“${"长".repeat(60)}…”（intro/q0）`,
    });
    const own = await listChanges(ada, { memberId: ada.memberId });
    expect(own).toMatchObject([{ kind: "new-key" }]);
    expect(JSON.stringify(own)).not.toContain("Is a set?");
  });

  it("draws the questions that have become public last", async () => {
    const { ada, examId, quiz } = await setUp(2, 12);
    writeQuiz(quiz.map((question, n) => ({ ...question, examOnly: n >= 10 })));
    expect(listPrompts(await sit(ada, examId)).sort()).toEqual(["q10", "q11"]);
  });

  it("names the unfinished exams that share its questions", async () => {
    const { teacher, examId, task } = await setUp(1, 2);
    await examOf(teacher, { title: "Final", tasks: [task] });
    expect(await listEndangeredExams(teacher, examId)).toEqual(["Final"]);
    wait(62);
    expect(await listEndangeredExams(teacher, examId)).toEqual([]);
  });

  it("keeps one class's secret questions apart from another's problem sets", async () => {
    const { teacher, quiz, task } = await setUp(1, 2);
    const other = { ...(await newClass(teacher.db)), examContent };
    const list = async (scope: Scope, kind: "exam" | "problem-set") =>
      [...(await findQuestionsSharedWithSets(scope, { kind }))].sort();
    expect(await list(other, "problem-set")).toEqual(task.pool);
    expect(await list(other, "exam")).toEqual([]);

    writeQuiz([...quiz, { ...quiz[1]!, id: "q2" }, { ...quiz[1]!, id: "q3", examOnly: false }]);
    await problemSetOf(other, { tasks: [{ ...task, pool: ["intro/q2", "intro/q3"] }] });
    expect(await list(teacher, "exam")).toEqual(["intro/q2"]);
    // Two classes may have the same homework.
    expect(await list(teacher, "problem-set")).toEqual(task.pool);

    await other.db.class.update({ where: { id: other.classId }, data: { archivedAt: new Date() } });
    expect(await list(teacher, "exam")).toEqual([]);
  });

  it("waits for a student who missed it, but not for one who joins after the solutions", async () => {
    const { teacher, ada, examId, assignmentId } = await setUp(1, 1);
    const { memberId } = await enroll(teacher);
    await sit(ada, examId);
    wait(62);
    await expectRefusal(openExamResults(ada, examId), "exam-not-closed");
    await actions.excuse(teacher, { assignmentId, memberId, reason: "Ill" });
    const results = await openExamResults(ada, examId);
    await enroll(teacher);
    await actions["make-up"](teacher, { assignmentId, memberId, opens: inMinutes(5) });
    expect(await openExamResults(ada, examId)).toEqual(results);
  });

  it("does not wait for a roster entry that nobody has claimed", async () => {
    const { teacher, ada, examId } = await setUp(1, 1);
    await actions.invite(teacher, { name: "Never joined", role: "student" });
    await sit(ada, examId);
    wait(62);
    expect((await openExamResults(ada, examId)).tasks).toHaveLength(1);
  });

  it("says why the results are withheld, under the code that scripts wait on", async () => {
    const { teacher, ada, examId, assignmentId } = await setUp(1, 1);
    const bob = await enroll(teacher);
    const expectReason = (viewer: Scope, reason: string, text: RegExp) =>
      expect(openExamResults(viewer, examId)).rejects.toMatchObject({
        code: "exam-not-closed",
        details: { reason },
        text: { en: expect.stringMatching(text) },
      });
    await sit(ada, examId);
    await sit(teacher, examId);
    await expectReason(ada, "open", /has ended for everyone/);
    await expectReason(teacher, "trial", /finished your trial/);
    wait(62);
    await expectReason(ada, "absentee", /has not taken it/);
    await expectReason(bob, "missed", /Ask your instructor for a make-up/);
    const cid = await enroll(teacher);
    const cell = { assignmentId, memberId: cid.memberId, reason: "Ill" };
    await actions.override(teacher, { ...cell, score: 1 });
    await expectReason(cid, "overridden", /has set your score/);
    wait(1);
    await actions.excuse(teacher, cell);
    await expectReason(cid, "excused", /You are excused/);
    await actions["make-up"](teacher, {
      assignmentId,
      memberId: bob.memberId,
      opens: inMinutes(5),
    });
    await expectReason(ada, "make-up", /make-up/);
    await actions["exam-solutions"](teacher, { examId, solutions: "after-close" });
    await expectReason(bob, "make-up", /make-up/);
    await actions["exam-solutions"](teacher, { examId, solutions: "withheld" });
    await expectRefusal(openExamResults(ada, examId), "exam-solutions-withheld");
    await expect(openExamResults(cid, examId)).rejects.toMatchObject({
      code: "exam-solutions-withheld",
      details: { reason: "excused" },
    });
  });

  it("marks the released questions for the next term, whose solutions are hidden", async () => {
    const { teacher, ada, examId } = await setUp(1, 2, { solutions: "withheld" });
    const [asked] = listPrompts(await sit(ada, examId));
    wait(62);
    expect(await findReleasedQuestions(teacher)).toEqual(new Set());
    await actions["exam-solutions"](teacher, { examId, solutions: "after-close" });
    const { id: classId } = await actions.copy(teacher, { name: "Next", firstDue: "2027-10-01" });
    await actions["exam-solutions"](teacher, { examId, solutions: "withheld" });
    const copy = await ada.db.exam.findFirstOrThrow({ where: { classId } });
    expect(copy.solutions).toBe("withheld");
    expect(await findReleasedQuestions({ ...teacher, classId }, copy.id)).toEqual(
      new Set([`intro/${asked}`]),
    );
  });

  it.each(walkSeeds(2))("follows random sittings, keys and repairs (seed %i)", async (seed) => {
    // Everybody gets all questions, in their own order, so the seed decides every score.
    const { teacher, examId, quiz, taskIds, getOverview, listNotices } = await setUp(3, 3);
    const random = randomFrom(() => stream(seed, "questions"));
    const pickKey = ({ kind }: Written) =>
      random.pick(kind === "single" ? ["X", "Y"] : ["X", "XY", "XYZ"]);
    const papers: Record<"memberId" | "id" | "answer" | "drawnKey" | "key", string>[] = [];
    const repairs = new Map<string, string>();
    const isCredited = (id: string) => repairs.get(id) === "full-credit";

    async function addSitting(): Promise<void> {
      const student = await enroll(teacher);
      const own = quiz.map((question) => {
        const { id, key } = question;
        return { memberId: student.memberId, id, answer: pickKey(question), drawnKey: key, key };
      });
      papers.push(...own);
      const paper = await sit(student, examId);
      await answerAll(
        student,
        examId,
        paper,
        (prompt) => own.find(({ id }) => id === prompt)!.answer,
      );
    }
    async function publishKey(question: Written): Promise<void> {
      question.key = pickKey(question);
      writeQuiz(quiz);
      if (random.pick([true, false])) await recordPublished(teacher);
    }
    async function repairQuestion({ id, key }: Written): Promise<void> {
      const correction = random.pick(["new-key", "new-key", "full-credit", "none"]);
      const drawn = papers.filter((each) => each.id === id);
      const request = actions["correct-entry"](teacher, {
        examId,
        taskId: random.pick(taskIds),
        source: `intro/${id}`,
        correction,
      });
      const isUnchanged = drawn.every((each) => each.key === key && each.drawnKey === key);
      if (correction === "new-key" && isUnchanged) return expectRefusal(request, "key-unchanged");
      await request;
      repairs.set(id, correction);
      for (const each of drawn) each.key = correction === "new-key" ? key : each.drawnKey;
    }

    for (let step = 1; step <= 40; step++) {
      const takeStep = random.pick([addSitting, publishKey, repairQuestion]);
      await takeStep(random.pick(quiz));
      const label = `Step ${step}: ${takeStep.name}`;
      const right = papers.filter(({ id, answer, key }) => answer === key || isCredited(id));
      for (const { student, score } of (await getOverview()).rows)
        expect(score, label).toBe(right.filter(({ memberId }) => memberId === student.id).length);
      const outdated = quiz.filter(
        ({ id, key }) =>
          !isCredited(id) && papers.some((each) => each.id === id && each.key !== key),
      );
      expect(await listNotices(), label).toEqual(outdated.map(({ id }) => `intro/${id} key`));
    }
  });
});
