import { beforeEach, expect, it, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { exportAccount } from "@/lib/progress/export";
import { person } from "@/lib/progress/testing";
import { withoutSolution } from "@/lib/site/mission-parts";
import { missionLab } from "@/lib/contract/mission";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { joinClass } from "../members/join";
import type { Scope } from "../model/access";
import { listAssignments } from "../model/assignments";
import { getAgenda } from "../reports/agenda";
import { calendarOf } from "../reports/calendar";
import { csvWriters } from "../reports/csv";
import { findRun, getMissionOverview } from "../reports/missions";
import { getStudentRecord } from "../reports/student-record";
import { getGradebook } from "../scoring/gradebook";
import { recordDebriefView } from "../secrecy/reference-views";
import { attempt, enroll, gradeWith, newClass } from "../testing";
import { askMission, askSolution } from "../testing/holds";
import { mission, replayUnfinished, runOf, save, submitRecording } from "../testing/missions";
import { getStanding, startMission } from "./missions";

const item = "mission:outage";
const exam = { item, opens: "2020-03-01T10:00", timeLimit: 30 };
/** A time on the day of the exam, in the class's zone. */
const at = (time: string) => Date.parse(`2020-03-01T${time}+08:00`);
const refused = (answer: Promise<unknown>, code: string) =>
  expect(answer).rejects.toMatchObject({ code });

/** Gives 15 minutes while the exam is running. */
async function giveExtraTime(teacher: Scope, assignmentId: string, memberId: string) {
  vi.useFakeTimers({ toFake: ["Date"], now: at("10:20") });
  try {
    await actions["extra-time"](teacher, { assignmentId, memberId, minutes: 15 });
  } finally {
    vi.useRealTimers();
  }
}

onEachDatabase("an assigned mission", (databases) => {
  let db: Database;
  beforeEach(async () => {
    db = await databases.fresh();
  });

  async function setUp(terms: object = exam) {
    const teacher = await newClass(db);
    const { id: assignmentId } = await actions.assign(teacher, terms);
    const ada = await enroll(teacher);
    const { seed } = await start(ada);
    const result = async () => (await getStudentRecord(teacher, ada.memberId)).work[0]?.result;
    return { teacher, assignmentId, ada, seed, result };
  }

  const grade = (report?: Partial<Report>) => gradeWith(db, report);
  const start = (student: Scope) => startMission(student, mission, at("10:00"));

  const finish = (student: Scope, seed: number, played: string, received = played) =>
    save(student, runOf(seed, ["fix"], { isFinished: true, playedAt: at(played) }), at(received));

  it("repeats a variant only when all are taken, also if everyone starts at once", async () => {
    const { teacher, ada, seed } = await setUp();
    const others = [];
    for (let n = 0; n < 5; n++) others.push(await enroll(teacher));
    await Promise.all([...others, ...others].map(start));
    const rows = await getMissionOverview(teacher, mission.id);
    expect(
      new Set(rows.map(({ variant }) => `${variant?.causes} ${variant?.parameters}`)).size,
    ).toBe(6);
    expect((await startMission(ada, mission)).seed).toBe(seed);
  });

  it("gives no seed before it opens, and counts neither practice nor other parts", async () => {
    const { teacher, ada, seed, result } = await setUp();
    await refused(startMission(await enroll(teacher), mission, at("09:59:59")), "mission-not-open");
    const run = runOf(seed, ["fix"]);
    await submitRecording(ada, run.recording);
    await grade();
    expect(await result()).toMatchObject({ status: "overdue", score: 0, attempts: 0 });
    expect((await getStudentRecord(teacher, ada.memberId)).attempts).toEqual([]);
    await refused(finish(ada, seed + 1, "10:05"), "recording-not-yours");
    const inputs = [
      { type: "switch", at: 0, lineup: { own: ["workqueue"], mistakes: [] } } as const,
    ];
    await refused(
      save(ada, { ...run, recording: { ...run.recording, inputs } }),
      "recording-not-yours",
    );
    await finish(ada, seed, "10:05");
    expect(await result()).toMatchObject({ status: "done", score: 10, counts: true });
    const book = await getGradebook(teacher);
    expect(csvWriters.canvas(book, book.rows, "en")).toMatch(/Outage\r\n.*,10\r\n.*,10\r\n/);
  });

  it("keeps an unfinished attempt, and never lets a save rewrite it", async () => {
    const { ada, seed } = await setUp({ item });
    await save(ada, runOf(seed, ["a"]));
    await save(ada, runOf(seed, ["a", "b"]));
    await refused(save(ada, runOf(seed, ["a"])), "recording-conflict");
    await refused(save(ada, runOf(seed, ["a", "c", "d"])), "recording-conflict");
    expect((await startMission(ada, mission)).run).toEqual(runOf(seed, ["a", "b"]));
  });

  it("lists a student's attempts, and gives an earlier one only to them", async () => {
    const { teacher, ada, seed } = await setUp({ item });
    const first = runOf(seed, ["a"], { playedAt: at("10:01") });
    await save(ada, first);
    await save(ada, runOf(seed, ["b"], { key: "second", playedAt: at("10:02") }));
    expect(await startMission(ada, mission, undefined, first.key)).toMatchObject({
      run: { key: "second" },
      requested: first,
      attempts: [{ key: "second" }, { key: first.key }],
    });
    const other = await startMission(await enroll(teacher), mission, undefined, first.key);
    expect(other.requested).toBeUndefined();
  });

  it("ends an exam by the server's clock, and moves extra time with the exam", async () => {
    const { teacher, assignmentId, ada, seed, result } = await setUp();
    await refused(finish(ada, seed, "10:31"), "exam-over");
    await giveExtraTime(teacher, assignmentId, ada.memberId);
    await finish(ada, seed, "10:44");
    expect(await result()).toMatchObject({ hold: "verifying", counts: true });
    await grade();
    expect(await result()).toMatchObject({ status: "done", score: 10 });
    await actions["update-assignment"](teacher, { assignmentId, opens: "2020-03-01T14:00" });
    expect((await getStanding(ada, mission.id)).endsAt).toBe(at("14:45"));
    await refused(actions.assign(teacher, { ...exam, item: "lab:queue" }), "time-limit-invalid");
  });

  it("holds work that was finished offline for the instructor, unless its commands arrived in time", async () => {
    const { teacher, assignmentId, ada, seed, result } = await setUp();
    await finish(ada, seed, "10:20", "11:00");
    const bo = await enroll(teacher);
    const { seed: other } = await start(bo);
    await save(bo, runOf(other, ["fix"], { playedAt: at("10:20") }), at("10:20"));
    await finish(bo, other, "10:20", "11:00");
    await grade();
    expect((await getStanding(bo, mission.id)).outcome).toBe("passed");
    expect(await result()).toMatchObject({
      status: "review",
      hold: "offline",
      counts: true,
    });
    await actions.override(teacher, {
      assignmentId,
      memberId: ada.memberId,
      score: 10,
      reason: "Offline",
    });
    expect(await result()).toMatchObject({ score: 10, counts: true });
  });

  it("gives no first seed once the student's time has ended", async () => {
    const { teacher, assignmentId, ada, seed } = await setUp();
    const bo = await enroll(teacher);
    await refused(startMission(bo, mission, at("10:30")), "exam-missed");
    expect((await startMission(ada, mission, at("11:30"))).seed).toBe(seed);
    await giveExtraTime(teacher, assignmentId, bo.memberId);
    expect(await startMission(bo, mission, at("10:44"))).toHaveProperty("seed");
  });

  it.each([exam, { item, due: "2020-03-01T10:30", latePenalty: 100 }])(
    "counts a fix whose tab closed before the cluster recovered: %j",
    async (terms) => {
      const { teacher, ada, seed, result } = await setUp(terms);
      const run = runOf(seed, ["fix"], { playedAt: at("10:20") });
      await save(ada, run, at("10:20"));
      expect(await replayUnfinished(teacher, at("10:30:59"))).toBe(0);
      expect(await result()).toMatchObject({ hold: "verifying", counts: true });
      expect([await replayUnfinished(teacher), await replayUnfinished(teacher)]).toEqual([1, 0]);
      await grade({ verdict: "error", stop: { code: "infrastructure" } });
      const runId = (await result())?.attemptId ?? "";
      await actions["verify-again"](teacher, { runId });
      await grade();
      expect(await result()).toMatchObject({ status: "done", score: 10 });
      expect((await findRun(teacher, runId))?.recording).toContain('"end":180001');
      // The browser saves this under a new key, so the pass stays in time.
      const more = runOf(seed, ["fix", "look"], { playedAt: at("10:25") });
      await refused(save(ada, more, at("11:00")), "recording-conflict");
    },
  );

  it("keeps the zero if the server's own replay fails, until more work arrives", async () => {
    const { teacher, ada, seed, result } = await setUp();
    await save(ada, runOf(seed, ["look"], { playedAt: at("10:20") }), at("10:20"));
    await replayUnfinished(teacher);
    await grade({ verdict: "failed" });
    expect(await result()).toMatchObject({ status: "overdue", score: 0, counts: true });
    await save(ada, runOf(seed, ["look", "fix"], { playedAt: at("10:25") }), at("11:00"));
    await replayUnfinished(teacher);
    await grade();
    expect(await result()).toMatchObject({ status: "review", hold: "offline", attempts: 1 });
  });

  it("is in the calendar from its start to the end of the extra time", async () => {
    const { teacher, assignmentId, ada } = await setUp();
    await giveExtraTime(teacher, assignmentId, ada.memberId);
    const calendar = calendarOf(await getAgenda(ada, ada.viewer), "https://learn.example", "en");
    for (const line of [
      "DTSTART:20200301T020000Z",
      "DTEND:20200301T024500Z",
      "SUMMARY:Exam: Outage",
    ])
      expect(calendar).toContain(line);
  });

  it("is not opened again by an extension of all assignments, or of the homework that it was", async () => {
    const { teacher, assignmentId, ada } = await setUp({ item, due: "2020-03-01T10:30" });
    const { id } = await actions.assign(teacher, { item: "lab:queue", due: "2020-03-02T10:00" });
    const extend = (assignmentIds: string[], mode = "days") =>
      actions["extend-many"](teacher, { assignmentIds, memberIds: [ada.memberId], mode, days: 3 });
    const dueDates = async () =>
      (await getStudentRecord(teacher, ada.memberId)).work.map(({ result }) => result.dueAt);
    await extend([assignmentId]);
    await actions["update-assignment"](teacher, { assignmentId, ...exam });
    expect(await extend([assignmentId, id])).toEqual({ skippedExams: [assignmentId], skipped: [] });
    expect(await dueDates()).toEqual([at("10:30"), Date.parse("2020-03-05T10:00+08:00")]);
    await refused(extend([assignmentId]), "exam-not-extended");
    await giveExtraTime(teacher, assignmentId, ada.memberId);
    await extend([assignmentId, id], "remove");
    expect((await dueDates())[0]).toBe(at("10:45"));
  });

  it("hides released solutions from a student during their own make-up", async () => {
    const { teacher, assignmentId, ada } = await setUp();
    const bob = await enroll(teacher);
    await start(bob);
    await db.exam.updateMany({ data: { solutions: "after-make-ups" } });
    await actions["make-up"](teacher, { ...bob, assignmentId, opens: "2099-03-01T10:00" });
    const during = new Date("2099-03-01T10:05+08:00");
    await startMission(bob, mission, during.getTime());
    const ask = (viewer: Viewer) => askMission(teacher, viewer, "debrief", mission.id, +during);
    expect([await ask(bob.viewer), await ask(ada.viewer)]).toEqual(["sitting", "open"]);
  });

  it("withholds solutions from a student on the roster, and flags others who read one and then join", async () => {
    const { teacher } = await setUp();
    await actions.assign(teacher, { item: "lab:queue", withholdReference: true });
    const listed = await person(db);
    const unlisted = await person(db);
    const now = new Date(at("10:10"));
    await actions.invite(teacher, { name: "Ivo", email: listed.email, role: "student" });
    expect(await askMission(teacher, listed, "debrief", mission.id, +now)).toBe("exam-ahead");
    expect(await askSolution(teacher, listed, "queue")).toBe("assigned");
    await recordDebriefView(db, unlisted, mission.id, now);
    const { work } = await getStudentRecord(teacher, (await enroll(teacher, unlisted)).memberId);
    expect(work[0]?.result.openedReference).toBe(true);
  });

  it("asks for a review of a replay that failed through the site's fault", async () => {
    const { teacher, ada, seed, result } = await setUp();
    await finish(ada, seed, "10:20");
    await grade({ verdict: "error", stop: { code: "infrastructure" } });
    expect(await result()).toMatchObject({
      status: "review",
      hold: "unverified",
      counts: true,
    });
    await actions["verify-again"](teacher, { runId: (await result())?.attemptId });
    await grade();
    expect(await result()).toMatchObject({ status: "done", score: 10 });

    const bo = await enroll(teacher);
    await finish(bo, (await start(bo)).seed, "10:20");
    await grade({ verdict: "failed", stop: { code: "too-slow" } });
    expect((await getStanding(bo, mission.id)).outcome).toBe("unverified");
  });

  it("withholds an exam's hints and answer from the class until the last extra time ends", async () => {
    const { teacher, assignmentId, ada } = await setUp();
    const { memberId } = await enroll(teacher);
    await giveExtraTime(teacher, assignmentId, memberId);
    const ask = (viewer: Viewer | null, time: string, part: "hints" | "debrief" = "hints") =>
      askMission(teacher, viewer, part, mission.id, at(time));
    for (const time of ["09:00", "10:45:59"])
      expect(await ask(ada.viewer, time)).toBe("exam-ahead");
    expect(await ask(null, "10:40")).toBe("exam-ahead");
    expect(await ask(await person(db), "10:10")).toBe("exam-ahead");
    expect(await ask(teacher.viewer, "10:10")).toBe("open");
    expect(await ask(ada.viewer, "10:46", "debrief")).toBe("withheld");
    await actions.excuse(teacher, { assignmentId, memberId, reason: "Missed the exam" });
    expect(await ask(ada.viewer, "10:46", "debrief")).toBe("withheld");
    await db.exam.updateMany({ data: { solutions: "after-make-ups" } });
    for (const viewer of [ada.viewer, null])
      expect(await ask(viewer, "10:46", "debrief")).toBe("open");

    const homework = { timeLimit: "", due: "2020-03-01T12:00", withholdReference: true };
    await actions["update-assignment"](teacher, { assignmentId, ...homework });
    expect(await ask(ada.viewer, "10:10")).toBe("open");
    expect(await ask(ada.viewer, "10:10", "debrief")).toBe("assigned");
  });

  it("opens homework's debrief with a pass of the student's own variant, and not of practice", async () => {
    const { teacher, ada, seed } = await setUp({ item, withholdReference: true });
    const ask = () => askMission(teacher, ada.viewer, "debrief", mission.id);
    await attempt(ada, "2020-01-01", {}, { labId: missionLab(mission.id) });
    expect(await db.labPass.count()).toBe(1);
    expect(await ask()).toBe("assigned");
    await finish(ada, seed, "10:00");
    await grade();
    expect(await ask()).toBe("open");
  });

  it("shows the solution only as the site's policy on references allows, and the debrief always", async () => {
    const { teacher, ada, seed } = await setUp({ item });
    const allowed = (policy: "never" | "after-pass") =>
      Promise.all(
        [null, ada.viewer, teacher.viewer].map(async (viewer) => {
          const site = { ...teacher, references: policy };
          return (await askMission(site, viewer, "commands", mission.id)) === "open";
        }),
      );
    expect(await allowed("after-pass")).toEqual([false, false, true]);
    await finish(ada, seed, "10:00");
    await grade();
    expect(await allowed("after-pass")).toEqual([false, true, true]);
    expect(await allowed("never")).toEqual([false, false, true]);
    const cause = { solution: ["kubectl fix"], wrongFixes: [], debrief: { en: ["Why"], zh: [] } };
    const rerun = { outage: "true", watch: "1s", expectedErrors: [], text: cause.debrief };
    const prevention = { ...rerun, run: ["kubectl prevent"] };
    const causes = { cause: { ...cause, prevention } };
    const shown = withoutSolution(
      { ...cause, causes, prevention, expectedErrors: [] },
      { en: "No", zh: "不" },
    );
    expect(JSON.stringify(shown)).not.toContain("kubectl");
    expect(shown.causes["cause"]?.debrief).toEqual(cause.debrief);
  });

  it("follows a merged entry, is exported, copied, frozen and deleted", async () => {
    const { teacher, ada, seed } = await setUp();
    await save(ada, runOf(seed, ["kubectl get secrets"]));
    const { inviteCode } = await actions.invite(teacher, { name: "Ada", role: "student" });
    await joinClass(teacher, ada.viewer, { code: inviteCode ?? "" });
    expect(await startMission(ada, mission)).toMatchObject({ seed, run: { key: "first" } });

    let exported = "";
    for await (const piece of exportAccount(db, ada.viewer)) exported += piece;
    expect(JSON.parse(exported)).toMatchObject({
      memberships: [{ missionSeeds: [{ seed }] }],
      missionRuns: [{ recording: expect.stringContaining("get secrets") }],
    });
    expect(JSON.parse(exported)).not.toHaveProperty("memberships.0.missionSeeds.0.causes");

    const { id } = await actions.copy(teacher, { name: "Next", firstDue: "2020-03-02" });
    expect(await listAssignments({ ...teacher, classId: id })).toMatchObject([
      { timeLimit: 30, dueAt: at("10:30") + 86_400_000 },
    ]);
    await actions.archive(teacher, { archived: true });
    await refused(save(ada, runOf(seed, [], { key: "second" })), "class-archived");
    await db.user.delete({ where: { id: ada.viewer.id } });
    expect([await db.draw.count(), await db.missionRun.count()]).toEqual([0, 0]);
  });
});
