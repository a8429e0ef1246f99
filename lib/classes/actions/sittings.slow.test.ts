import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { listKept, restoreSubmission } from "@/lib/progress/drafts";
import { exportedDraws } from "@/lib/progress/export-draws";
import { onOneDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { minuteMs } from "../basics/time";
import { findUnrecognizedLine, isSameLine, withAcceptedLines } from "../model/accepted-lines";
import type { Scope } from "../model/access";
import { listAssignments } from "../model/assignments";
import { isExam } from "../model/kinds";
import { getExamOverview } from "../reports/exam-overview";
import { categoryGaps, examGaps } from "../reports/gaps";
import { linesToReview } from "../reports/line-review";
import { getStudentRecord } from "../reports/student-record";
import { getGradebook } from "../scoring/gradebook";
import { enroll, gradeWith, newClass } from "../testing";
import { answer, examOf, inMinutes, play, replayAll, sit } from "../testing/exams";
import { mission, replayUnfinished, runOf, save } from "../testing/missions";
import { openExamResults } from "../work/exam-results";
import { startMission } from "../work/missions";
import { actions } from ".";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const finished = { isFinished: true };
const oneMission = { tasks: [{ kind: "mission", points: 40, pool: ["outage"] }] };

async function scoreOf(student: Scope & { memberId: string }): Promise<number | undefined> {
  const result = (await getStudentRecord(student, student.memberId)).work[0]?.result;
  return result?.counts ? result.score : undefined;
}

it.each([
  ["pod/shop-7d9c5b6f4-x2k8p  0/1  Pending  5m3s", "pod/billing-66b8c-zz9wq 0/1 Pending 12s", true],
  ["shop  0/1  Pending  5m", "billing  1/1  Running  5m", false],
  ["cpu: 100m", "cpu: 500m", false],
])("compares the lines %j and %j of two variants", (first, second, isSame) => {
  const chosen = (app: string, line: string) =>
    findUnrecognizedLine(
      { id: "d1", source: "outage", parameters: JSON.stringify({ app }) },
      { verdict: "unsupported", cause: "selector", line },
    )!;
  expect(isSameLine(chosen("shop", first), chosen("billing", second))).toBe(isSame);
});

it("still lists a line if its draw's parameters are damaged", () => {
  const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const draw = { id: "d1", source: "outage", parameters: "{ damaged" };
  const diagnosis = { verdict: "unsupported", cause: "port", line: "shop 0/3" } as const;
  expect(findUnrecognizedLine(draw, diagnosis)).toMatchObject({ shape: "shop 0/3" });
  expect(log.mock.calls[0]?.[0]).toContain("draw d1");
});

it.each([
  [true, "shown"],
  [undefined, "shown"],
  [false, "unsupported"],
])("judges an accepted line whose isBeforeFix is %s as %s", (isBeforeFix, verdict) => {
  const draw = { id: "d1", source: "outage", parameters: "{}" };
  const diagnosis = { verdict: "unsupported", cause: "port", line: "0/3", isBeforeFix } as const;
  const result = { goals: [], reviewPoints: 0, isComplete: true, diagnosis };
  const accepted = [findUnrecognizedLine(draw, diagnosis)!];
  expect(withAcceptedLines(result, draw, accepted).diagnosis?.verdict).toBe(verdict);
});

onOneDatabase("an instructor's decisions on an exam", (databases) => {
  async function setUp(changes: object = {}) {
    const teacher = await newClass(await databases.fresh());
    const students = [await enroll(teacher), await enroll(teacher), await enroll(teacher)] as const;
    return { teacher, students, ...(await examOf(teacher, changes)) };
  }

  it("scores a question however its solution's JSON is laid out", async () => {
    const tasks = [{ kind: "question", points: 4, pool: ["remainder"] }];
    const { teacher, students, examId } = await setUp({ tasks });
    await sit(students[0], examId);
    wait(62);
    const reasons = { answer: { en: "The key ends in \0.", zh: "键以 \0 结尾。" } };
    for (const key of ["a", "a,c", "是", 'a","reasons":\\', "a long id".repeat(9)]) {
      for (const solution of [
        { answer: key, reasons },
        { reasons, answer: key },
      ]) {
        const data = { answer: key, solution: JSON.stringify(solution) };
        await teacher.db.draw.updateMany({ data });
        expect(await scoreOf(students[0]), data.solution).toBe(4);
      }
    }
  });

  it("accepts a line for everybody who chose it, and withdraws that", async () => {
    const { teacher, students, examId } = await setUp(oneMission);
    const lines = ["web 0/3 5m", "web  0/3  12s", "web 3/3 5m"];
    for (const [index, student] of students.entries()) {
      const { tasks } = await sit(student, examId);
      await play(student, examId, tasks[0], ["fix", `quote ${lines[index]}`], finished);
    }
    await replayAll(teacher.db);
    wait(62);
    const scores = () => Promise.all(students.map(scoreOf));
    expect(await scores()).toEqual([16, 16, 16]);
    const review = linesToReview(await getExamOverview(teacher, examId));
    expect(review.map(({ chosenBy }) => chosenBy.length).sort()).toEqual([1, 2]);
    const request = { examId, mission: "outage", cause: "selector", line: lines[0] };
    await actions["accept-line"](teacher, request);
    expect(await scores()).toEqual([40, 40, 16]);
    await expect(
      actions["accept-line"](teacher, { ...request, cause: "port" }),
    ).rejects.toMatchObject({ code: "not-found" });
    await actions["accept-line"](teacher, { ...request, accepted: false });
    expect(await scores()).toEqual([16, 16, 16]);
  });

  it("sets one task's score, which goes when that task is dropped", async () => {
    const { teacher, students, examId, assignmentId, taskIds } = await setUp();
    const [ada] = students;
    await answer(ada, examId, await sit(ada, examId), 2, true);
    wait(62);
    const task = { assignmentId, memberId: ada.memberId, taskId: taskIds[0] };
    const set = (score: string) => actions["task-score"](teacher, { ...task, score });
    await set("12,5");
    expect(await scoreOf(ada)).toBe(18.5);
    await expect(set("21")).rejects.toMatchObject({ code: "score-invalid" });
    await actions["drop-task"](teacher, { ...task, examId, dropped: true });
    expect(await scoreOf(ada)).toBe(6);
    await actions["drop-task"](teacher, { ...task, examId, dropped: false });
    await set("");
    expect(await scoreOf(ada)).toBe(6);
  });

  it("exports a task's score only after its student has opened the results", async () => {
    const { teacher, students, examId, assignmentId, taskIds } = await setUp();
    const [ada] = students;
    const { db, viewer, memberId } = ada;
    for (const student of students) await sit(student, examId);
    await actions["task-score"](teacher, { assignmentId, memberId, taskId: taskIds[0], score: 12 });
    const exported = async () =>
      JSON.stringify((await exportedDraws(db, viewer.id)).seedsOf(memberId));
    expect(await exported()).not.toContain('"hundredths":1200');
    wait(62);
    await openExamResults(ada, examId);
    expect(await exported()).toContain('"hundredths":1200');
  });

  it("accepts the late work of several students at once", async () => {
    const { teacher, students, examId } = await setUp();
    const papers = [];
    for (const student of students) papers.push(await sit(student, examId));
    const answeredAt = Date.now() + minuteMs;
    wait(70);
    for (const [index, student] of students.entries())
      await answer(student, examId, papers[index]!, 2, true, answeredAt);
    const { rows } = await getExamOverview(teacher, examId);
    expect(rows[0]?.tasks[2]).toMatchObject({ answer: undefined, lateAnswer: expect.any(String) });
    const memberIds = students.slice(0, 2).map(({ memberId }) => memberId);
    await actions["accept-all-late-work"](teacher, { examId, memberIds });
    expect(await Promise.all(students.map(scoreOf))).toEqual([6, 6, 0]);
  });

  it("asks before new terms change a score, and saves nothing until then", async () => {
    const { teacher, students, examId, assignmentId, settings } = await setUp(oneMission);
    const [ada] = students;
    const cell = { assignmentId, memberId: ada.memberId };
    await actions.override(teacher, { ...cell, score: 30, reason: "On paper" });
    wait(62);
    const request = { ...settings, examId, tasks: [{ ...oneMission.tasks[0], points: 20 }] };
    await expect(
      actions["save-exam"](teacher, { ...request, askFirst: true }),
    ).rejects.toMatchObject({
      code: "scores-would-change",
      details: { count: 1, changes: [{ before: "30/40", after: "20/20" }] },
    });
    expect(await scoreOf(ada)).toBe(30);
    await actions["save-exam"](teacher, { ...settings, examId, title: "Final", askFirst: true });
    expect((await getExamOverview(teacher, examId)).title).toBe("Final");
    await actions["save-exam"](teacher, request);
    expect(await scoreOf(ada)).toBe(20);
  });

  it("names a student whom an exam by sections leaves out", async () => {
    const times = [{ section: "A", opens: inMinutes(-200) }];
    const { teacher, students, examId } = await setUp({ times });
    for (const { memberId } of students.slice(1))
      await teacher.db.classMember.update({ where: { id: memberId }, data: { section: "A" } });
    await actions["set-categories"](teacher, {
      categories: [{ name: "Exams", weight: 100, kinds: ["exam"] }],
    });
    const ada = [{ id: students[0].memberId }];
    expect((await getExamOverview(teacher, examId)).leftOut).toMatchObject(ada);
    const book = await getGradebook(teacher);
    expect([...examGaps(book), ...categoryGaps(book)]).toMatchObject([
      { students: ada },
      { students: ada },
    ]);
  });

  it("does not let a student restore or list a hidden submission", async () => {
    const { students, examId } = await setUp(oneMission);
    const [ada] = students;
    const { db, viewer } = ada;
    await play(ada, examId, (await sit(ada, examId)).tasks[0], ["fix"], finished);
    const { id, lab } = await db.submission.findFirstOrThrow();
    await expect(restoreSubmission(db, viewer, id, { device: "d" })).rejects.toMatchObject({
      code: "not-found",
    });
    expect(await listKept(db, viewer, lab)).toEqual([]);
  });

  it("keeps the work when a time limit turns homework into an exam, and back", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const { id: assignmentId } = await actions.assign(teacher, { item: "mission:outage" });
    const { seed } = await startMission(ada, mission);
    await save(ada, runOf(seed, ["fix"], { ...finished, playedAt: Date.now() }));
    await replayUnfinished(teacher);
    await gradeWith(teacher.db);
    const update = (terms: object) =>
      actions["update-assignment"](teacher, { assignmentId, ...terms });
    await update({ opens: inMinutes(0), timeLimit: 30, points: 15 });
    const { exam } = (await listAssignments(teacher)).find(isExam)!;
    expect((await getExamOverview(teacher, exam)).rows).toMatchObject([
      { phase: "running", score: 15 },
    ]);
    expect((await sit(ada, exam)).tasks).toMatchObject([
      { mission: { id: "outage", lesson: "intro" } },
    ]);
    await update({ timeLimit: "" });
    expect([await scoreOf(ada), await teacher.db.exam.count()]).toEqual([15, 0]);
    expect(await startMission(ada, mission)).toMatchObject({ seed, run: { key: "first" } });
  });
});
