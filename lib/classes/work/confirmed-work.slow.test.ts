/** Work that the site has confirmed counts, even if the clock is corrected or the class is archived. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { clockCheck } from "@/lib/admin/clock";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { submit } from "@/lib/progress/submissions";
import { onEachDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { minuteMs } from "../basics/time";
import type { Scope } from "../model/access";
import { getGradebook } from "../scoring/gradebook";
import { enroll, gradeWaiting, gradeWith, lab, newClass } from "../testing";
import { answer, examOf, inMinutes, play, replayAll, sit } from "../testing/exams";
import { mission, runOf, save } from "../testing/missions";
import { problemSetOf } from "../testing/problem-sets";
import { startMission } from "./missions";
import { getExamStanding, saveAnswers } from "./sitting";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") });
  vi.spyOn(console, "warn").mockImplementation(() => undefined);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const setClockBack = (minutes: number) => vi.setSystemTime(Date.now() - minutes * minuteMs);

const question = { kind: "question", points: 10, pool: ["remainder"] };
const missionTask = { kind: "mission", points: 10, pool: ["outage"] };
const finished = { isFinished: true };

/** Assigns work of 10 points that is due in an hour, and begins it. Returns the request that earns them. */
type Begin = (teacher: Scope, student: Scope) => Promise<(student: Scope) => Promise<unknown>>;

const kinds = {
  async "a problem set's answer"(teacher, ada) {
    const { examId } = await problemSetOf(teacher, {
      problemSet: { lateDays: 1, latePenalty: 50 },
      times: [{ opens: "", closes: inMinutes(60) }],
      tasks: [question],
    });
    const paper = await sit(ada, examId);
    return (student) => answer(student, examId, paper, 0, true);
  },
  async "an exam's answer"(teacher, ada) {
    const { examId } = await examOf(teacher, { tasks: [question] });
    const paper = await sit(ada, examId);
    const answeredAt = Date.now() + 1;
    return (student) => answer(student, examId, paper, 0, true, answeredAt);
  },
  async "an exam's mission"(teacher, ada) {
    const { examId } = await examOf(teacher, { tasks: [missionTask] });
    const [task] = (await sit(ada, examId)).tasks;
    const run = { ...finished, playedAt: Date.now() };
    return (student) => play(student, examId, task, ["fix", "diagnose"], run);
  },
  async "a mission"(teacher, ada) {
    const terms = { points: 10, due: inMinutes(60), latePenalty: 50 };
    await actions.assign(teacher, { item: "mission:outage", ...terms });
    const { seed } = await startMission(ada, mission);
    return (student) => save(student, runOf(seed, ["fix"], { ...finished, playedAt: Date.now() }));
  },
  async "a submission"(teacher) {
    const terms = { points: 10, due: inMinutes(60), latePenalty: 50 };
    await actions.assign(teacher, { item: "lab:queue", ...terms });
    return ({ db, viewer }) => submit(db, viewer, lab, { files: { "queue.ts": "let x;" } });
  },
} satisfies Record<string, Begin>;
type Kind = keyof typeof kinds;

async function gradeAndTotal(teacher: Scope, kind: Kind): Promise<number | undefined> {
  await replayAll(teacher.db);
  await (kind === "a submission" ? gradeWaiting(teacher.db, () => ({})) : gradeWith(teacher.db));
  return (await getGradebook(teacher)).rows[0]?.total;
}

/** A client that runs `interrupt` just before its first write of an answer or a mission's run. */
function interruptWrite(db: Database, interrupt: () => Promise<unknown>): Database {
  let interrupted: Promise<unknown> | undefined;
  const intercept = (table: object) =>
    new Proxy(table, {
      get(target, name) {
        const method = Reflect.get(target, name) as (query: unknown) => Promise<unknown>;
        if (name !== "create" && name !== "updateMany") return method;
        return (query: unknown) => (interrupted ??= interrupt()).then(() => method(query));
      },
    });
  return new Proxy(db, {
    get: (target, name) =>
      name === "draw" || name === "missionRun"
        ? intercept(target[name])
        : Reflect.get(target, name),
  });
}

onEachDatabase("confirmed work", (databases) => {
  async function setUp() {
    const teacher = await newClass(await databases.fresh());
    return { teacher, ada: await enroll(teacher) };
  }

  describe.each(Object.keys(kinds) as Kind[])("%s", (kind) => {
    it("is on time once a clock that was past the due date has been corrected", async () => {
      const { teacher, ada } = await setUp();
      const earn = await kinds[kind](teacher, ada);
      wait(120);
      let clockError = 120 * minuteMs;
      const checkClock = clockCheck(teacher.db, () => clockError);
      await earn(ada);
      await gradeAndTotal(teacher, kind);
      setClockBack(119);
      clockError = minuteMs;
      await checkClock();

      wait(3000);
      expect(await gradeAndTotal(teacher, kind)).toBe(10);
    });

    it("counts if the clock is set back while the site is stopped, and the class is archived", async () => {
      const { teacher, ada } = await setUp();
      const earn = await kinds[kind](teacher, ada);
      wait(30);
      await earn(ada);
      await gradeAndTotal(teacher, kind);
      setClockBack(29);
      await actions.archive(teacher, { archived: true });
      expect(await gradeAndTotal(teacher, kind)).toBe(10);
    });

    it("counts or is refused, whenever it arrives while the class is archived", async () => {
      const { teacher, ada } = await setUp();
      const earn = await kinds[kind](teacher, ada);
      wait(1);
      const isConfirmed = async () => earn(ada).then(() => true, refusedAsArchived);
      const [wasConfirmed] = await Promise.all([
        isConfirmed(),
        actions.archive(teacher, { archived: true }),
      ]);
      expect(await gradeAndTotal(teacher, kind)).toBeGreaterThanOrEqual(wasConfirmed ? 10 : 0);
    });
  });

  function refusedAsArchived(error: unknown): false {
    if (error instanceof Problem && error.code === "class-archived") return false;
    throw error;
  }

  it.each<Kind>(["a problem set's answer", "an exam's answer", "an exam's mission", "a mission"])(
    "refuses %s if the class is archived between the check and the write",
    async (kind) => {
      const { teacher, ada } = await setUp();
      const earn = await kinds[kind](teacher, ada);
      wait(1);
      const db = interruptWrite(ada.db, () => actions.archive(teacher, { archived: true }));
      await expect(earn({ ...ada, db })).rejects.toMatchObject({ code: "class-archived" });
      expect(await ada.db.draw.count({ where: { answer: { not: null } } })).toBe(0);
    },
  );

  it.each([
    ["a problem set", problemSetOf],
    ["an exam", examOf],
  ])("takes a changed answer to %s after the clock was set back", async (_name, assign) => {
    const { teacher, ada } = await setUp();
    const { examId } = await assign(teacher, { tasks: [question] });
    const paper = await sit(ada, examId);
    wait(30);
    await answer(ada, examId, paper, 0, false);
    setClockBack(29);
    await answer(ada, examId, paper, 0, true);
    // An older answer that arrives now still loses.
    await answer(ada, examId, paper, 0, false, Date.now() - 1);
    wait(3000);
    expect((await getGradebook(teacher)).rows[0]?.total).toBe(10);
  });

  it.each<Kind>(["a problem set's answer", "a submission"])(
    "is on time if %s is sent again after the clock was corrected unnoticed",
    async (kind) => {
      const { teacher, ada } = await setUp();
      const earn = await kinds[kind](teacher, ada);
      wait(120);
      await earn(ada);
      await gradeAndTotal(teacher, kind);
      setClockBack(119);
      await earn(ada);
      wait(3000);
      expect(await gradeAndTotal(teacher, kind)).toBe(10);
    },
  );

  it("keeps an exam handed in when the clock is set back", async () => {
    const { teacher, ada } = await setUp();
    const { examId } = await examOf(teacher);
    const { sittingId = "" } = (await sit(ada, examId)).standing;
    wait(30);
    const checkClock = clockCheck(teacher.db, Date.now);
    await saveAnswers(ada, examId, { sittingId, answers: [], handIn: true });
    setClockBack(29);
    await checkClock();
    expect((await getExamStanding(ada, examId)).phase).toBe("ended");
  });
});
