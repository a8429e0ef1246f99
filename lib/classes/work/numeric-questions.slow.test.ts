import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type Draft, generator, type NumberDraft } from "@/lib/contract/generator";
import { onOneDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { findChangedQuestions } from "../course/changed-questions";
import type { Scope } from "../model/access";
import { requireExam } from "../model/exam";
import type { ExamContent } from "../model/exam-content";
import { tallyMistakes } from "../reports/common-mistakes";
import { getExamOverview } from "../reports/exam-overview";
import { getStudentRecord } from "../reports/student-record";
import { enroll, newClass } from "../testing";
import { examContent, examOf, sit } from "../testing/exams";
import { problemSetOf } from "../testing/problem-sets";
import { getTally } from "../testing/quiz";
import { saveAnswers } from "./sitting";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const asked = { given: [], prompt: "How long?" };
const latency: NumberDraft = {
  ...asked,
  answer: 1500,
  tolerance: 10,
  unit: { en: "ms", zh: "毫秒" },
  reason: "Three round trips.",
  mistakes: [[500, "That is one round trip."]],
};

/** Holds an exam of one question, and ends it. A test can then edit `course.draft`. */
async function holdExam(
  owner: Scope & { code: string },
  source: string,
  draft: Draft | NumberDraft,
  typed: readonly string[],
) {
  const course = { draft };
  const content: ExamContent = {
    ...examContent,
    generators: async () => [{ id: source, lesson: "intro" }],
    version: async () => JSON.stringify(course.draft),
    generate: (_id, seed) => generator({ section: "s", draw: () => course.draft }).generate(seed),
  };
  const teacher = { ...owner, examContent: content };
  const tasks = [{ kind: "question", points: 1, pool: [source] }];
  const { examId } = await examOf(teacher, { tasks });

  const sittingIds: string[] = [];
  const sent: unknown[] = [];
  for (const option of typed) {
    const student = await enroll(teacher);
    const paper = await sit(student, examId);
    const { sittingId = "" } = paper.standing;
    const answers = [{ taskId: paper.tasks[0]!.id, option, answeredAt: Date.now() }];
    await saveAnswers(student, examId, { sittingId, answers });
    sittingIds.push(sittingId);
    sent.push(paper.tasks);
  }
  wait(62);

  async function shares() {
    const { rows } = await getExamOverview(teacher, examId);
    return sittingIds.map((id) => rows.find(({ sittingId }) => sittingId === id)?.tasks[0]?.share);
  }
  const changes = async () =>
    findChangedQuestions(teacher, await requireExam(teacher.db, teacher.classId, examId));
  const repair = (input: object) => actions["correct-entry"](teacher, { examId, source, ...input });
  return { teacher, examId, course, sent, shares, changes, repair };
}

onOneDatabase("a numeric question in an exam", (databases) => {
  const open = async () => newClass(await databases.fresh());

  it("is marked however it is typed, and its results list the wrong numbers", async () => {
    const source = "intro/latency";
    const typed = ["１.５ｅ３ 毫秒", "1 510 ms", "500", "1000/2", "1,500", "1\u00005", " "];
    const { teacher, examId, sent, shares } = await holdExam(await open(), source, latency, typed);

    expect(JSON.stringify(sent)).not.toMatch(/\b1500\b|tolerance|round trip/);
    expect(await shares()).toEqual([1, 1, 0, 0, 0, 0, 0]);
    const [tally] = await getTally(teacher, examId, source);
    expect(tally).toMatchObject({ students: 7, unanswered: 1 });
    expect(tally!.options.map((row) => [row.text.en, row.chosen, row.isUnreadable])).toEqual([
      ["1500 ± 10 ms", 2, undefined],
      ["500 ms", 2, undefined],
      ["1 5", 1, true],
      ["1,500", 1, true],
    ]);
  });

  it("takes the number that an instructor types as its key, until that is undone", async () => {
    const exam = await holdExam(await open(), "intro/latency", latency, ["1500", "500", "520"]);
    const typeKey = (answer: string, tolerance: string) =>
      exam.repair({ correction: "ticked-key", number: { answer, tolerance } });

    await expect(typeKey("1,500", "")).rejects.toMatchObject({ code: "key-not-a-number" });
    await expect(typeKey("", "")).rejects.toMatchObject({ code: "key-not-a-number" });
    await expect(typeKey("1500", "10")).rejects.toMatchObject({ code: "key-already-counts" });
    await typeKey("500 ms", "4%");
    expect(await exam.shares()).toEqual([0, 1, 1]);
    expect(await exam.changes()).toEqual([]);

    await exam.repair({ correction: "none" });
    expect(await exam.shares()).toEqual([1, 0, 0]);
  });

  it("keeps its marks when the course changes the tolerance, until the staff agree", async () => {
    const exam = await holdExam(await open(), "latency", latency, ["1450", "500", "5e2"]);
    const overview = await getExamOverview(exam.teacher, exam.examId);
    expect((await tallyMistakes(exam.teacher, overview, ["latency"])).get("latency")).toMatchObject(
      {
        mistakes: [{ chosen: 2, reason: { en: "That is one round trip." } }, { chosen: 1 }],
      },
    );

    exam.course.draft = { ...latency, answer: 1.5, unit: "s" };
    await expect(exam.repair({ correction: "new-key" })).rejects.toMatchObject({
      code: "key-other-question",
    });

    exam.course.draft = { ...latency, tolerance: 50 };
    expect(await exam.changes()).toEqual([{ source: "latency", change: "key" }]);
    expect(await exam.shares()).toEqual([0, 0, 0]);
    await exam.repair({ correction: "new-key" });
    expect(await exam.shares()).toEqual([1, 0, 0]);
  });

  it("leaves alone the papers on which it still had options", async () => {
    const options = [{ value: "500 ms" }, { value: "1500 ms" }];
    const withOptions = { ...asked, answer: "1500 ms", options, keepOrder: true };
    const exam = await holdExam(await open(), "latency", withOptions, ["a", "b"]);

    exam.course.draft = latency;
    expect(await exam.changes()).toEqual([]);
    expect(await exam.shares()).toEqual([0, 1]);
  });
});

onOneDatabase("a numeric question in a problem set", (databases) => {
  it("is not done while its answer cannot be read", async () => {
    const content: ExamContent = {
      ...examContent,
      generators: async () => [{ id: "latency", lesson: "intro" }],
      generate: (_id, seed) => generator({ section: "s", draw: () => latency }).generate(seed),
    };
    const teacher = { ...(await newClass(await databases.fresh())), examContent: content };
    const student = await enroll(teacher);
    const tasks = [{ kind: "question", points: 1, pool: ["latency"] }];
    const { examId } = await problemSetOf(teacher, { tasks });
    const paper = await sit(student, examId);
    async function statusAfter(option: string) {
      wait(1);
      const answers = [{ taskId: paper.tasks[0]!.id, option, answeredAt: Date.now() }];
      await saveAnswers(student, examId, { sittingId: paper.standing.sittingId!, answers });
      return (await getStudentRecord(student, student.memberId)).work[0]?.result.status;
    }

    expect(await statusAfter("1,500")).toBe("started");
    expect(await statusAfter("1.5 s")).toBe("started");
    expect(await statusAfter("7")).toBe("done");
  });
});
