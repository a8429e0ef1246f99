import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { solutionPolicies } from "@/lib/contract/exam";
import { exportAccount } from "@/lib/progress/export";
import { listSubmissions } from "@/lib/progress/submissions";
import { randomFrom, stream } from "@/lib/sim/random/streams";
import { onOneDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { listChanges } from "../history/list";
import type { Scope } from "../model/access";
import { getAgenda } from "../reports/agenda";
import { examCsv } from "../reports/exam-csv";
import { getExamOverview } from "../reports/exam-overview";
import { findRun } from "../reports/missions";
import { listWaitingQuestions } from "../reports/questions";
import { getStudentRecord } from "../reports/student-record";
import { commentPath } from "../reports/threads";
import { getGradebook } from "../scoring/gradebook";
import { mayOpenExamMission, partOfMission, requireOpen } from "../secrecy/access";
import { attempt, enroll, hireAssistant, newClass } from "../testing";
import {
  answer,
  examContent,
  examOf,
  inMinutes,
  optionFor,
  play,
  replayAll,
  sit,
} from "../testing/exams";
import { mission, runOf, save } from "../testing/missions";
import { openExamResults } from "../work/exam-results";
import { startTask } from "../work/mission-tasks";
import { startMission } from "../work/missions";
import { actions } from ".";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const refused = (request: Promise<unknown>, code: string) =>
  expect(request).rejects.toMatchObject({ code });
const succeeds = (request: Promise<unknown>) =>
  request.then(
    () => true,
    () => false,
  );

/** The course after a new key was published. The option that was wrong is right, and has another id. */
function withNewKey(scope: Scope, changes: object = {}): Scope {
  async function generate(id: string, seed: number) {
    const { question } = (await examContent.generate(id, seed))!;
    const options = question.options.map((each) => ({ ...each, id: `new-${each.id}` })).reverse();
    const solution = { answer: `new-${optionFor(question, false)}`, reasons: {} };
    return { question: { ...question, options, ...changes }, solution };
  }
  return { ...scope, examContent: { ...examContent, generate } };
}

onOneDatabase("an exam that students have started", (databases) => {
  /** Ada has earned 20 + 6 points. Bob drew the other question, and has not answered. */
  async function setUp(changes: object = {}) {
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const bob = await enroll(teacher);
    const tasks = [
      { kind: "mission", points: 20, pool: ["outage"] },
      { kind: "question", points: 6, pool: ["remainder", "modulo"] },
    ];
    const { examId, assignmentId, taskIds } = await examOf(teacher, { tasks, ...changes });
    const paper = await sit(ada, examId);
    const bobsPaper = await sit(bob, examId);
    await play(ada, examId, paper.tasks[0], ["fix", "diagnose"], { isFinished: true });
    await answer(ada, examId, paper, 1, true);
    await replayAll(teacher.db);
    const keysOf = async ({ memberId }: typeof ada) => {
      const taskId = taskIds[1]!;
      const { source } = await teacher.db.draw.findFirstOrThrow({ where: { memberId, taskId } });
      return { examId, assignmentId, memberId, taskId, source };
    };
    async function scores(): Promise<(number | false)[]> {
      const { rows } = await getExamOverview(teacher, examId);
      return [ada, bob]
        .map(({ memberId }) => rows.find(({ student }) => student.id === memberId)!.result)
        .map(({ counts, score }) => counts && score);
    }
    const { id: runId } = await teacher.db.missionRun.findFirstOrThrow();
    /** Whether each way to a solution is open to Ada. */
    const doors = async (): Promise<boolean[]> => [
      await succeeds(openExamResults(ada, examId)),
      await succeeds(findRun(ada, runId)),
      await succeeds(requireOpen(ada, ada.viewer, partOfMission("debrief", "outage"))),
      await mayOpenExamMission(ada, ada.viewer, "outage"),
      (await startTask(ada, { examId, taskId: taskIds[0]! })).judging !== null,
    ];
    return {
      teacher,
      ada,
      bob,
      examId,
      bobsPaper,
      ofAda: await keysOf(ada),
      ofBob: await keysOf(bob),
      scores,
      doors,
    };
  }

  it("shows its solutions only after a scheduled make-up, which does not interrupt a sitting", async () => {
    const { teacher, ada, bob, examId, bobsPaper, ofBob, scores, doors } = await setUp();
    await actions["make-up"](teacher, { ...ofBob, opens: inMinutes(100) });
    await answer(bob, examId, bobsPaper, 1, true);
    wait(100);
    expect(await scores()).toEqual([26, 6]);
    expect(await doors()).not.toContain(true);
    await expect(requireOpen(ada, ada.viewer, partOfMission("hints", "outage"))).rejects.toThrow(
      /A make-up of this exam has not ended/,
    );
    await sit(bob, examId);
    expect(await doors()).not.toContain(true);
    wait(62);
    expect(await scores()).toEqual([26, 0]);
    expect(await doors()).not.toContain(false);
  });

  it("withholds its solutions from the export too, also after archiving and in a copy", async () => {
    const { teacher, ada, examId, ofAda } = await setUp({ solutions: "withheld" });
    wait(62);
    await actions["task-score"](teacher, { ...ofAda, score: 3, reason: "Both fit" });
    await actions.archive(teacher, { archived: true });
    async function visible(): Promise<string> {
      let json = JSON.stringify(await getStudentRecord(ada, ada.memberId));
      for await (const piece of exportAccount(ada.db, ada.viewer)) json += piece;
      return json;
    }
    expect(await visible()).not.toMatch(/Both fit|prompt|shown|outage/);
    expect(await listSubmissions(ada.db, ada.viewer)).toEqual([]);
    expect(await mayOpenExamMission(ada, ada.viewer, "outage")).toBe(false);
    const { id: classId } = await actions.copy(teacher, { name: "Next", firstDue: "2027-10-01" });
    expect(await ada.db.exam.findFirst({ where: { classId } })).toMatchObject({
      solutions: "withheld",
    });
    await actions["exam-solutions"](teacher, { examId, solutions: "after-close" });
    expect(await visible()).toMatch(/Both fit.*prompt/);
  });

  it("shows a student the same result for right and for wrong late work", async () => {
    const { ada, bob, examId, bobsPaper } = await setUp();
    const playedAt = Date.now();
    wait(62);
    const resultOf = async (student: typeof ada) =>
      (await getStudentRecord(student, student.memberId)).work[0]?.result;
    await answer(bob, examId, bobsPaper, 1, false, playedAt);
    const wrong = await resultOf(bob);
    await answer(bob, examId, bobsPaper, 1, true, playedAt + 1);
    expect([wrong?.status, await resultOf(bob)]).toEqual(["review", wrong]);
    await play(ada, examId, bobsPaper.tasks[0], ["misdiagnose"], {
      key: "late",
      playedAt,
      isFinished: true,
    });
    await replayAll(ada.db);
    expect(await resultOf(ada)).toMatchObject({ status: "review" });
  });

  it("holds wrong late work in an earlier release's exam only once its solutions are withheld", async () => {
    const { teacher, bob, examId, bobsPaper, scores } = await setUp({ solutions: "after-close" });
    await teacher.db.exam.updateMany({ data: { holdsAllLateWork: false } });
    await answer(bob, examId, bobsPaper, 1, true);
    const answeredAt = Date.now() + 1;
    wait(62);
    await answer(bob, examId, bobsPaper, 1, false, answeredAt);
    const holds = async () =>
      (await getGradebook(teacher)).rows.map(({ results }) => results[0]?.hold);
    expect(await holds()).toEqual([undefined, undefined]);
    await actions["exam-solutions"](teacher, { examId, solutions: "withheld", askFirst: true });
    expect(await holds()).toEqual([undefined, "offline"]);
    expect(await scores()).toEqual([26, 6]);
  });

  it("refuses a key that is not new, is for another question, or lowers a score unasked", async () => {
    const { teacher, ofAda, scores } = await setUp();
    wait(62);
    const correct = (scope: Scope) =>
      actions["correct-entry"](scope, { ...ofAda, correction: "new-key", askFirst: true });
    await refused(correct(teacher), "key-unchanged");
    await refused(
      correct(withNewKey(teacher, { prompt: { en: "?", zh: "?" } })),
      "key-other-question",
    );
    await refused(correct(withNewKey(teacher)), "scores-would-change");
    expect(await scores()).toEqual([26, 0]);
    expect(await listChanges(teacher)).toMatchObject([{ kind: "create-exam" }]);
  });

  it("lists who gains from a new key, after those who lose", async () => {
    const tasks = [
      { kind: "mission", points: 20, pool: ["outage"] },
      { kind: "question", points: 6, pool: ["remainder"] },
    ];
    const { teacher, bob, examId, bobsPaper, ofAda } = await setUp({ tasks });
    await answer(bob, examId, bobsPaper, 1, false);
    wait(62);
    const request = { ...ofAda, correction: "new-key", askFirst: true };
    const changes = [
      { before: "26/26", after: "20/26" },
      { before: "0/26", after: "6/26" },
    ];
    await expect(actions["correct-entry"](withNewKey(teacher), request)).rejects.toMatchObject({
      details: { count: 2, changes, trend: { rises: 1, falls: 1 } },
    });
  });

  it("follows a random series of decisions, and records each once", async () => {
    const { teacher, bob, examId, bobsPaper, ofAda, ofBob, scores, doors } = await setUp();
    await answer(bob, examId, bobsPaper, 1, false);
    wait(62);
    const random = randomFrom(() => stream(1, "decisions"));
    const students = [
      { keys: ofAda, mission: 20, wrongWith: "new-key", correction: "none", score: "" },
      { keys: ofBob, mission: 0, wrongWith: "none", correction: "none", score: "" },
    ];
    const exam = { solutions: "after-make-ups", opens: "", dropped: false };
    let recorded = 1;
    for (let step = 1; step <= 40; step++) {
      wait(1);
      const student = random.pick(students);
      const name = random.pick([
        "correct-entry",
        "correct-entry",
        "task-score",
        "exam-solutions",
        "make-up",
        "drop-task",
        "accept-late-work",
      ] as const);
      if (name === "correct-entry")
        student.correction = random.pick(["none", "new-key", "full-credit"]);
      if (name === "task-score") student.score = student.score ? "" : "2.5";
      if (name === "exam-solutions") exam.solutions = random.pick(solutionPolicies);
      if (name === "make-up") exam.opens = exam.opens ? "" : inMinutes(random.int(0, 5));
      // Solutions that are out do not wait for a new make-up.
      if (name === "make-up" && exam.opens && exam.solutions === "after-make-ups")
        exam.solutions = "after-close";
      if (name === "drop-task") exam.dropped = !exam.dropped;
      const reason = `Step ${step}: ${name}`;
      const keys = name === "make-up" ? ofBob : student.keys;
      await actions[name](withNewKey(teacher), { ...student, ...keys, ...exam, reason });

      const expected = students.map((each) => {
        const earned = each.correction === each.wrongWith ? 0 : 6;
        return each.mission + (exam.dropped ? 0 : Number(each.score || earned));
      });
      expect(await scores(), reason).toEqual(expected);
      const isShown =
        exam.solutions === "after-close" || (exam.solutions !== "withheld" && !exam.opens);
      expect(await doors(), reason).not.toContain(!isShown);
      const history = await listChanges(teacher);
      // Nobody has late work, so accepting it changes nothing.
      const hasChanged = name !== "accept-late-work";
      if (hasChanged) recorded++;
      expect(history, reason).toHaveLength(recorded);
      if (!hasChanged) continue;
      expect(history[0]).toMatchObject({
        reason,
        author: teacher.viewer.name,
        createdAt: new Date(),
      });
    }
  });

  it("lets an assistant give extra time, but neither end a sitting nor reopen one", async () => {
    const { teacher, ofAda, ofBob } = await setUp();
    const assistant = await hireAssistant(teacher);
    const give = (keys: object, minutes: number) =>
      actions["extra-time"](assistant, { ...keys, minutes, askFirst: true });
    await give(ofAda, 30);
    wait(70);
    await refused(give(ofAda, 0), "extra-time-over");
    await refused(give(ofBob, 30), "extra-time-over");
    const { id: assignmentId } = await actions.assign(teacher, {
      item: "lab:queue",
      due: inMinutes(60),
    });
    await refused(give({ ...ofAda, assignmentId }, 30), "forbidden");
    expect(await listChanges(teacher, { kind: "extra-time" })).toMatchObject([
      { author: assistant.viewer.name, values: [{ before: "0", after: "30" }] },
    ]);
  });

  it("exports its scores by task", async () => {
    const { teacher, examId, ofAda } = await setUp();
    await actions["update-member"](teacher, { ...ofAda, name: "=Ada" });
    wait(62);
    const csv = examCsv(await getExamOverview(teacher, examId), "en");
    expect(csv).toContain("Score (26),Status,Task 1 (20),Task 1 (Mission),Task 2 (6),");
    expect(csv).toMatch(new RegExp(`^'=Ada,.*,26,[^,]+,20,outage,6,${ofAda.source}$`, "m"));
  });

  it("lists a student's comment on it, on a lab or on a mission until the staff reply", async () => {
    const { teacher, ada, bob, examId } = await setUp({ solutions: "withheld" });
    wait(62);
    for (const item of ["lab:queue", `mission:${mission.id}`])
      await actions.assign(teacher, { item });
    await save(ada, runOf((await startMission(ada, mission)).seed, ["look"]));
    const run = await ada.db.missionRun.findFirstOrThrow({ where: { draw: { sittingId: null } } });
    const attemptId = await attempt(ada, "2020-01-01");
    const waiting = async () =>
      (await listWaitingQuestions(teacher, await getGradebook(teacher)))
        .flat()
        .map(({ last }) => commentPath(last));
    const unread = async () => (await getAgenda(ada, ada.viewer)).unread.map(commentPath);
    for (const [subject, path] of [
      [{ examId, memberId: ada.memberId }, `/exams/${examId}/students/${ada.memberId}`],
      [{ attemptId: run.id }, `/attempts/${run.id}`],
      [{ attemptId, file: "queue.ts", line: 1 }, `/attempts/${attemptId}`],
    ] as const) {
      await refused(actions.comment(bob, { ...subject, text: "Why?" }), "not-found");
      await refused(actions.comment(ada, { ...subject, text: " " }), "comment-invalid");
      const { id: commentId } = await actions.comment(ada, { ...subject, text: "Why?" });
      expect(await waiting()).toEqual([path]);
      wait(1);
      await actions.reply(teacher, { commentId, text: "Because." });
      expect(await waiting()).toEqual([]);
      await actions["read-comments"](bob, subject);
      expect(await unread()).toEqual([path]);
      await actions["read-comments"](ada, subject);
      expect(await unread()).toEqual([]);
    }
  });
});
