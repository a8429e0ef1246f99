import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Database } from "@/lib/db";
import { exportAccount } from "@/lib/progress/export";
import { getPasses } from "@/lib/progress/lessons";
import { getSubmission, listSubmissions } from "@/lib/progress/submissions";
import { onEachDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { minuteMs } from "../basics/time";
import { joinClass } from "../members/join";
import type { Scope } from "../model/access";
import { listAssignments } from "../model/assignments";
import { loadMissionForSeed } from "../model/draws";
import { examIdOf } from "../model/kinds";
import { getExamOverview } from "../reports/exam-overview";
import { findRun } from "../reports/missions";
import { getStudentRecord } from "../reports/student-record";
import { enroll, newClass } from "../testing";
import { answer, examOf, fourTasks, inMinutes, play, replayAll, sit } from "../testing/exams";
import { askMission } from "../testing/holds";
import { mission, replayUnfinished, runOf, submitRecording } from "../testing/missions";
import { staysInFastLane } from "./exam-replays";
import { getStudentResults, openExamResults } from "./exam-results";
import { getTaskStanding, startTask } from "./mission-tasks";
import { discardTrial, getExamStanding, saveAnswers } from "./sitting";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const refused = (request: Promise<unknown>, code: string) =>
  expect(request).rejects.toMatchObject({ code });
const finished = { isFinished: true };

type Student = Scope & { memberId: string };

const resultOf = async (student: Student) =>
  (await getStudentRecord(student, student.memberId)).work[0]?.result;

async function grade(teacher: Scope): Promise<void> {
  await replayUnfinished(teacher);
  await replayAll(teacher.db);
}

async function exported({ db, viewer }: Scope): Promise<string> {
  let json = "";
  for await (const piece of exportAccount(db, viewer)) json += piece;
  return json;
}

async function school(db: Database, changes: object = {}) {
  const teacher = await newClass(db);
  const student = await enroll(teacher);
  const exam = await examOf(teacher, changes);
  const cell = { assignmentId: exam.assignmentId, memberId: student.memberId };
  const rowOf = async ({ memberId }: Student = student) =>
    (await getExamOverview(teacher, exam.examId)).rows.find((row) => row.student.id === memberId)!;
  return { teacher, student, cell, rowOf, ...exam };
}

onEachDatabase("an exam of several tasks", (databases) => {
  it("refuses settings that nobody could sit, and changed tasks once a student has started", async () => {
    const { teacher, student, examId, assignmentId, settings } = await school(
      await databases.fresh(),
    );
    const save = (changes: object) =>
      actions["save-exam"](teacher, { ...settings, examId, ...changes });
    const opens = inMinutes(0);
    await refused(save({ title: " " }), "exam-title-invalid");
    await refused(save({ tasks: [] }), "exam-tasks-invalid");
    await refused(save({ tasks: [{ ...fourTasks[0], pool: ["modulo"] }] }), "exam-tasks-invalid");
    await refused(save({ times: [{ opens }, { opens, section: "A" }] }), "exam-sections-invalid");
    await refused(save({ times: [{ opens, closes: inMinutes(59) }] }), "exam-closes-early");
    await refused(actions["update-assignment"](teacher, { assignmentId }), "exam-has-own-page");

    await sit(student, examId);
    await refused(save({ tasks: fourTasks.slice(1), title: "Final" }), "exam-started");
    await refused(save({ times: [{ opens, section: "A" }] }), "exam-started");
    expect(await listAssignments(teacher)).toMatchObject([
      { title: { en: "Midterm" }, points: 40 },
    ]);
    const tasks = fourTasks.map((task) => ({ ...task, pool: task.pool.toReversed() }));
    await save({ timeLimit: 90, tasks });
    expect((await getExamStanding(student, examId)).endsAt).toBe(Date.now() + 90 * minuteMs);
  });

  it("gives a student no title, pool or solution until it has closed for everybody", async () => {
    const db = await databases.fresh();
    const { teacher, student, examId, assignmentId, taskIds } = await school(db, {
      times: [{ opens: inMinutes(10) }],
    });
    const { memberId, ...classmate } = await enroll(teacher);
    await actions["extra-time"](teacher, { assignmentId, memberId, minutes: 30 });
    const task = { examId, taskId: taskIds[0]! };
    const visible = async () =>
      JSON.stringify([
        await getExamStanding(student, examId),
        await getStudentRecord(student, student.memberId),
        await listSubmissions(db, student.viewer),
        await getPasses(db, student.viewer),
      ]) + (await exported(student));
    await refused(sit(student, examId), "exam-not-open");
    wait(10);
    await refused(startTask(student, task), "not-found");
    expect(await visible()).not.toMatch(/outage|leak|storm|drift|remainder|modulo|secret/i);

    const paper = await sit(student, examId);
    await sit(classmate, examId);
    expect(paper.tasks).toMatchObject([{ mission: { title: { en: "Task 1" } } }, {}, {}, {}]);
    expect(JSON.stringify(paper)).not.toMatch(/secret|solution|seed|remainder|modulo/i);
    await play(student, examId, paper.tasks[0], ["fix", "diagnose"], finished);
    const run = await db.missionRun.findFirstOrThrow();
    await play(student, examId, paper.tasks[1], ["look"]);
    await answer(student, examId, paper, 2, true);
    await grade(teacher);
    const submission = () => getSubmission(db, student.viewer, student.gradeKey, run.submissionId!);
    await refused(submission(), "not-found");
    expect(await visible()).not.toMatch(/outage|secret|shown|remainder|modulo/i);
    expect(await resultOf(student)).toMatchObject({ counts: false, score: 0, earned: 0 });
    expect((await getTaskStanding(student, task)).outcome).toBe("verifying");
    const { seed } = await startTask(student, task);
    const drawn = await db.draw.findFirstOrThrow({ where: { seed } });
    const judged = await loadMissionForSeed(
      db,
      student.viewer.id,
      { ...mission, id: drawn.source },
      seed,
    );
    expect(judged.asksDiagnosis).toBe(true);

    wait(61);
    await grade(teacher);
    expect(await resultOf(student)).toMatchObject({ counts: true, score: 26, status: "done" });
    expect(await visible(), "with a final replay").not.toMatch(/outage|secret|shown/i);
    await refused(openExamResults(student, examId), "exam-not-closed");
    await refused(getStudentResults(student, examId, student.memberId), "forbidden");
    await refused(findRun(student, run.id), "not-found");
    wait(30);
    const results = await openExamResults(student, examId);
    expect(results).toMatchObject({ score: 26, maximum: 40 });
    expect(JSON.stringify(results)).toMatch(/The secret of the.*The secret reason/);
    expect(await findRun(student, run.id)).toMatchObject({ mission: drawn.source });
    expect(await exported(student)).toContain("shown");
    expect(await listSubmissions(db, student.viewer)).toHaveLength(2);
    expect(await getPasses(db, student.viewer)).toHaveLength(1);
    // Practice on the task's seed gives such a report too.
    expect(JSON.stringify(await submission())).not.toContain("shown");

    const extraTime = { assignmentId, memberId: student.memberId, minutes: 60 };
    await refused(actions["extra-time"](teacher, extraTime), "extra-time-unusable");
    wait(1);
    await refused(answer(student, examId, paper, 3, true), "exam-over");
  });

  it("withholds the answers of all missions alike while it runs", async () => {
    const db = await databases.fresh();
    const { teacher, student, examId, cell } = await school(db, {
      times: [{ opens: inMinutes(10), closes: inMinutes(600) }],
      solutions: "after-close",
    });
    const classmate = await enroll(teacher);
    const outsider = await enroll(await newClass(db));
    async function responses(viewer: Scope["viewer"] | null): Promise<unknown[]> {
      const all = new Set<unknown>();
      for (const id of ["outage", "in-no-pool"]) {
        for (const part of ["hints", "debrief"] as const)
          all.add(await askMission(teacher, viewer, part, id));
      }
      return [...all];
    }
    expect(await responses(student.viewer)).toEqual(["open"]);
    wait(10);
    expect(await responses(student.viewer)).toEqual(["exam-running"]);
    await sit(teacher, examId);
    expect(await responses(null), "while no student's clock runs").toEqual(["exam-running"]);
    await sit(classmate, examId);
    expect(await responses(null)).toEqual(["exam-running"]);
    expect(await responses(outsider.viewer)).toEqual(["exam-running"]);
    wait(61);
    expect(await responses(null)).toEqual(["exam-running"]);
    expect(await responses(classmate.viewer)).toEqual(["exam-running"]);
    wait(530);
    expect(await responses(null)).toEqual(["open"]);
    await actions["make-up"](teacher, { ...cell, opens: inMinutes(100) });
    expect(await responses(student.viewer)).toEqual(["open"]);
    wait(100);
    await sit(student, examId);
    expect(await responses(student.viewer)).toEqual(["exam-running"]);
    // A second account in the class must not help during a make-up.
    expect(await responses((await enroll(teacher)).viewer)).toEqual(["exam-running"]);
    wait(61);
    expect(await responses(null)).toEqual(["open"]);
  });

  it("needs the room code only to start, and limits guesses", async () => {
    const { teacher, student, examId } = await school(await databases.fresh(), {
      needsRoomCode: true,
    });
    const codeNow = async () => (await getExamOverview(teacher, examId)).times[0]!.roomCode!;
    const old = await codeNow();
    await actions["new-room-code"](teacher, { examId });
    await refused(sit(student, examId), "room-code-wrong");
    for (let guess = 0; guess < 10; guess++)
      await refused(sit(student, examId, old), "room-code-wrong");
    await refused(sit(student, examId, await codeNow()), "too-many-requests");
    wait(10);
    const code = ` ${(await codeNow()).toLowerCase()} `;
    const [first, second] = await Promise.all([1, 2].map(() => sit(student, examId, code)));
    expect(second?.tasks).toEqual(first?.tasks);
    expect((await sit(student, examId)).tasks).toEqual(first?.tasks);
  });

  it("starts each student's own clock, and shows who is working, offline or finished", async () => {
    const { teacher, student, examId, cell, rowOf } = await school(await databases.fresh(), {
      times: [{ opens: inMinutes(0), closes: inMinutes(180) }],
    });
    const late = await enroll(teacher);
    const absent = await enroll(teacher);
    await actions["extra-time"](teacher, { ...cell, minutes: 15 });
    wait(20);
    const { standing } = await sit(student, examId);
    expect(standing).toMatchObject({ hasOwnClock: true, endsAt: Date.now() + 75 * minuteMs });
    wait(1);
    expect(await rowOf()).toMatchObject({ phase: "running", isOffline: true, extraMinutes: 15 });
    await getExamStanding(student, examId);
    expect(await rowOf()).toMatchObject({ phase: "running", isOffline: false });
    wait(129);
    await refused(sit(student, examId), "exam-over");

    const paper = await sit(late, examId);
    expect(paper.standing.endsAt).toBe(Date.now() + 30 * minuteMs);
    await saveAnswers(late, examId, {
      sittingId: paper.standing.sittingId!,
      answers: [],
      handIn: true,
    });
    vi.advanceTimersByTime(1000);
    await refused(answer(late, examId, paper, 2, true), "exam-over");
    await refused(play(late, examId, paper.tasks[0], ["fix"]), "exam-over");
    expect(await rowOf(late)).toMatchObject({ phase: "ended", isHandedIn: true });
    wait(31);
    await refused(sit(absent, examId), "exam-missed");
    expect(await resultOf(absent)).toMatchObject({ basis: "overdue", score: 0 });
  });

  it("holds late work and failed replays for a decision, and takes nothing after the solutions", async () => {
    const { teacher, student, examId, cell, taskIds, rowOf } = await school(
      await databases.fresh(),
    );
    const paper = await sit(student, examId);
    await answer(student, examId, paper, 2, false);
    await play(student, examId, paper.tasks[1], ["crash"]);
    const playedAt = Date.now() + 59 * minuteMs;
    wait(70);
    await answer(student, examId, paper, 2, true, playedAt);
    await play(student, examId, paper.tasks[0], ["half", "diagnose"], { playedAt });
    expect(await resultOf(student)).toMatchObject({ hold: "verifying", counts: true });
    await grade(teacher);
    const states = (await rowOf()).tasks.map(({ state }) => state);
    expect(states).toEqual(["offline", "unverified", "offline", "unanswered"]);
    await actions["drop-task"](teacher, { examId, taskId: taskIds[1], dropped: true });
    expect(await resultOf(student)).toMatchObject({
      status: "review",
      hold: "offline",
      score: 0,
    });

    await openExamResults(student, examId);
    await refused(answer(student, examId, paper, 3, true, playedAt), "exam-over");
    await actions["accept-late-work"](teacher, cell);
    expect(await resultOf(student)).toMatchObject({ counts: true, score: 14 + 6, maximum: 30 });
  });

  it("gives a make-up other variants and its own code, and counts it in place of the first sitting", async () => {
    const db = await databases.fresh();
    const { teacher, student, examId, cell, rowOf } = await school(db, {
      needsRoomCode: true,
      tasks: [fourTasks[0], { ...fourTasks[1], pool: ["drift"] }, ...fourTasks.slice(2)],
    });
    const classCode = (await getExamOverview(teacher, examId)).times[0]?.roomCode;
    const first = await sit(student, examId, classCode);
    await answer(student, examId, first, 2, true);
    await play(student, examId, first.tasks[0], ["fix", "misdiagnose"], finished);
    await grade(teacher);
    wait(61);
    await refused(actions["make-up"](teacher, { ...cell, opens: inMinutes(-60) }), "make-up-past");
    await actions["make-up"](teacher, { ...cell, opens: inMinutes(100) });
    const makeUpOpensAt = Date.now() + 100 * minuteMs;
    const earned = { counts: true, score: 6, settled: false, makeUpOpensAt };
    expect(await resultOf(student)).toMatchObject(earned);
    wait(101);
    expect(await resultOf(student), "an open make-up").toMatchObject(earned);
    wait(60);
    expect(await resultOf(student), "a missed make-up").toMatchObject({ counts: true, score: 6 });

    await actions["make-up"](teacher, { ...cell, opens: inMinutes(0) });
    await refused(sit(student, examId, classCode), "room-code-wrong");
    const second = await sit(student, examId, (await rowOf()).makeUp?.roomCode);
    expect(second.standing).toMatchObject({ kind: "make-up", answers: {} });
    await refused(answer(student, examId, first, 3, true), "exam-over");
    const drawsOf = (index: number) =>
      db.draw.findMany({ where: { taskId: second.tasks[index]!.id } });
    expect(new Set((await drawsOf(0)).map(({ source }) => source)).size).toBe(2);
    expect(new Set((await drawsOf(1)).map(({ causes }) => causes)).size).toBe(2);
    await answer(student, examId, second, 3, true);
    wait(61);
    expect(await resultOf(student)).toMatchObject({ counts: true, score: 4 });
    await openExamResults(student, examId);
    expect(await listSubmissions(db, student.viewer), "from the first sitting").toHaveLength(1);
  });

  it("keeps its replays out of the slow lane, unless they exceed a limit", async () => {
    const db = await databases.fresh();
    const { student, examId } = await school(db);
    await play(student, examId, (await sit(student, examId)).tasks[0], ["fix"], finished);
    const { id } = await db.submission.findFirstOrThrow();
    const practice = await submitRecording(student, runOf(1, ["fix"]).recording);
    expect(await staysInFastLane(db, id, {})).toBe(true);
    expect(await staysInFastLane(db, id, { stop: { code: "too-slow" } })).toBe(false);
    expect(await staysInFastLane(db, practice, {})).toBe(false);
  });

  it("lets the instructor sit it beforehand, without locking it", async () => {
    const { teacher, student, examId, settings } = await school(await databases.fresh(), {
      needsRoomCode: true,
      times: [{ opens: inMinutes(600) }],
    });
    const paper = await sit(teacher, examId);
    await play(teacher, examId, paper.tasks[0], ["fix", "diagnose"]);
    const sittingId = paper.standing.sittingId!;
    await saveAnswers(teacher, examId, { sittingId, answers: [], handIn: true });
    wait(0.25);
    await grade(teacher);
    expect(await openExamResults(teacher, examId)).toMatchObject({ score: 20, maximum: 40 });
    expect(await getExamOverview(teacher, examId)).toMatchObject({ isLocked: false, rows: [{}] });
    await refused(discardTrial(student, examId), "forbidden");
    expect(await discardTrial(teacher, examId)).toMatchObject({ kind: "trial", phase: "ready" });
    await sit(teacher, examId);
    await actions["save-exam"](teacher, { ...settings, examId, tasks: fourTasks.slice(2) });
    expect((await sit(teacher, examId)).tasks).toHaveLength(2);
  });

  it("keeps extra time when the class's time is replaced with one for each section", async () => {
    const { teacher, student, examId, cell, settings } = await school(await databases.fresh());
    await actions["update-member"](teacher, { ...student, name: "Ada", section: "B" });
    await actions["extra-time"](teacher, { ...cell, minutes: 15 });
    const times = ["A", "B"].map((section, day) => ({ section, opens: inMinutes(day * 1440) }));
    await actions["save-exam"](teacher, { ...settings, examId, times });
    expect(await getExamStanding(student, examId)).toMatchObject({ phase: "waiting", minutes: 75 });
    expect(await teacher.db.extension.count()).toBe(1);
  });

  it("keeps a sitting through a change of section and a merge of entries", async () => {
    const db = await databases.fresh();
    const { teacher, student, examId } = await school(db, {
      times: ["A", "B"].map((section, day) => ({ section, opens: inMinutes(1 + day * 1440) })),
    });
    await actions["update-member"](teacher, { ...student, name: "Ada", section: "A" });
    wait(1);
    await answer(student, examId, await sit(student, examId), 2, true);
    wait(61);
    const entry = await actions.invite(teacher, { name: "Ada", section: "B", role: "student" });
    await joinClass(teacher, student.viewer, { code: entry.inviteCode ?? "" });
    const { work } = await getStudentRecord(student, entry.id);
    expect(work).toMatchObject([{ assignment: { section: "A" }, result: { score: 6 } }]);
    await refused(openExamResults(student, examId), "exam-not-closed");
  });

  it("is copied without its dropped tasks, and deleted with its last assignment", async () => {
    const db = await databases.fresh();
    const { teacher, student, examId, assignmentId, taskIds } = await school(db, {
      times: [{ opens: inMinutes(0), closes: inMinutes(180) }],
    });
    await play(student, examId, (await sit(student, examId)).tasks[0], ["fix"]);
    const drop = (taskId?: string, dropped = true) =>
      actions["drop-task"](teacher, { examId, taskId, dropped });
    for (const taskId of taskIds.slice(1)) await drop(taskId);
    await refused(drop(taskIds[0]), "exam-last-task");
    await drop(taskIds[3], false);
    expect((await sit(student, examId)).tasks.map(({ number }) => number)).toEqual([1, 4]);

    const { id: classId } = await actions.copy(teacher, { name: "Next", firstDue: "2027-10-01" });
    const [copy] = await listAssignments({ ...teacher, classId });
    expect(await getExamOverview({ ...teacher, classId }, examIdOf(copy!)!)).toMatchObject({
      tasks: [fourTasks[0], fourTasks[3]],
      times: [{ hasOwnClock: true, assignment: { points: 24 } }],
    });
    await actions.unassign(teacher, { assignmentId });
    const counts = [db.exam.count(), db.draw.count(), db.missionRun.count()];
    expect(await Promise.all(counts)).toEqual([1, 0, 0]);
  });

  it("is refused if a pool has a mission whose source the class withholds", async () => {
    const teacher = await newClass(await databases.fresh());
    const examContent = { ...teacher.examContent!, mission: async () => mission };
    const scope = { ...teacher, examContent };
    const tasks = [{ kind: "mission", points: 5, pool: ["outage", "bug-hunt"] }];
    const lab = { item: "lab:queue", withholdReference: true, due: inMinutes(600) };
    const { id: assignmentId } = await actions.assign(scope, lab);
    const exam = { title: "Midterm", timeLimit: 60, times: [{ opens: inMinutes(0) }], tasks };
    await refused(actions["save-exam"](scope, exam), "exam-source");
    await actions.unassign(scope, { assignmentId });
    await examOf(scope, { tasks });
    await refused(actions.assign(scope, lab), "exam-source");
  });
});
