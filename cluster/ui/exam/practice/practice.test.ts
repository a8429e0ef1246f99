import { expect, it } from "vitest";
import { memoryItems } from "@/tests/helpers/memory-items";
import type { Recording } from "@/lib/contract/recording";
import { Withheld } from "../../common/mission-data";
import { valueIn } from "../services";
import { generated, recordingOf, smallExam } from "../testing";
import { drawTasks } from "./draw";

it("says why it cannot start while a class's exam withholds the missions", async () => {
  const loadMission = () => Promise.reject(new Withheld("You are taking an exam."));
  const exam = smallExam(memoryItems(), { loadMission });
  expect(await exam.start()).toMatchObject({ message: "You are taking an exam." });
  expect(await exam.standing()).toMatchObject({ value: { phase: "ready" } });
});

it("draws from the lessons that were read, and replaces a generator that fails", async () => {
  const missions = [
    { id: "unread", lesson: "raft", hasDiagnosis: true },
    { id: "undiagnosed", lesson: "service" },
    { id: "last-time", lesson: "service", hasDiagnosis: true },
    { id: "new", lesson: "service", hasDiagnosis: true },
  ];
  const generators = ["broken", "a", "b", "c", "d"].map((id) => ({ id, lesson: "", script: "" }));
  const learner = { lessons: ["service"], lastSources: ["last-time", "a"] };
  const generate = async ({ id }: { id: string }) =>
    id === "broken" ? Promise.reject(new Error("withheld")) : generated;
  const tasks = await drawTasks({ missions, generators }, learner, generate, () => 0.5);
  expect(tasks.map(({ source }) => source)).toEqual(["new", "last-time", "b", "c", "d"]);
});

it("gives the same paper after a reload, without titles or solutions", async () => {
  const items = memoryItems();
  const first = valueIn(await smallExam(items, { now: () => 1_000 }).start())!;
  const again = valueIn(await smallExam(items, { now: () => 9_000 }).start())!;
  expect(again).toEqual({ ...first, standing: { ...first.standing, now: 9_000 } });
  expect(first.standing).toMatchObject({ phase: "running", endsAt: 1_000 + 14 * 60_000 });
  expect(JSON.stringify(first)).not.toMatch(/The title|The summary|solution/);
});

it("does not start the clock if a mission cannot be loaded", async () => {
  const exam = smallExam(memoryItems(), { loadMission: () => Promise.reject(new Error("404")) });
  expect(await exam.start()).toBe("offline");
  expect(valueIn(await exam.standing())?.phase).toBe("ready");
});

it("scores the best fix and the last diagnosis, and nothing from after the end", async () => {
  let now = 0;
  const replayed: Recording[] = [];
  const exam = smallExam(memoryItems(), {
    now: () => now,
    async judge(mission, recording) {
      expect(mission.asksDiagnosis).toBe(true);
      const isFirst = replayed.push(recording) === 1;
      const diagnosis = { cause: "port", verdict: isFirst ? "shown" : "unsupported" } as const;
      return { goals: [], reviewPoints: 0, isComplete: isFirst, diagnosis };
    },
  });
  const { sittingId = "", endsAt = 0 } = valueIn(await exam.start())!.standing;
  const task = exam.task("1");
  const save = (key: string, playedAt: number, isFinished = false) =>
    task.save({ key, playedAt, isFinished, sources: {}, recording: recordingOf(1, key) });
  await save("fixed", 1, true);
  await save("abandoned", 2);
  await exam.save({ sittingId, answers: [{ taskId: "2", option: "b", answeredAt: 3 }] });
  now = endsAt + 1;
  await save("late", now);
  await exam.save({ sittingId, answers: [{ taskId: "2", option: "a", answeredAt: now }] });

  expect(valueIn(await exam.results())).toMatchObject({
    score: 6,
    maximum: 12,
    tasks: [
      { share: 0.4, causes: ["port"], title: { en: "The title of refused" } },
      { share: 1, answer: "b" },
    ],
  });
  // As on the server, an unfinished attempt gets three more minutes to recover.
  expect(replayed.map(({ end }) => end)).toEqual([1_000, 181_000]);
});

it("says that a replay failed, instead of scoring it as wrong", async () => {
  const exam = smallExam(memoryItems(), { now: () => 0, judge: async () => undefined });
  await exam.start();
  const run = { key: "a", playedAt: 0, isFinished: true, sources: {} };
  await exam.task("1").save({ ...run, recording: recordingOf(1, "ls") });
  const states = valueIn(await exam.results())?.tasks.map(({ state }) => state);
  expect(states).toEqual(["unverified", "unanswered"]);
});

it("says when the sitting is not stored", () => {
  expect(smallExam(memoryItems({ problems: { "practice/s": "full" } })).isInMemory()).toBe(true);
  expect(smallExam(memoryItems({ problems: { "file/a": "full" } })).isInMemory()).toBe(false);
});

it("joins the versions of a sitting from two browsers, and keeps an older sitting for later", async () => {
  const here = memoryItems();
  const there = memoryItems();
  const earlier = memoryItems();
  const older = valueIn(await smallExam(earlier, { now: () => 0 }).start())!.standing.sittingId;
  const exam = smallExam(here, { now: () => 9 });
  const elsewhere = smallExam(there, { now: () => 9 });
  const sittingId = valueIn(await exam.start())!.standing.sittingId!;
  there.set(here.state().texts);
  const run = { key: "k", playedAt: 9, isFinished: false, recording: recordingOf(1), sources: {} };
  await exam.task("1").save(run);
  const answers = [{ taskId: "2", option: "b", answeredAt: 9 }];
  await elsewhere.save({ sittingId, answers, handIn: true });

  const key = `practice/${sittingId}`;
  here.set({ [`${key}.bak`]: there.state().texts[key]!, ...earlier.state().texts });
  expect(valueIn(await exam.standing())).toMatchObject({ isHandedIn: true, answers: { 2: "b" } });
  expect(valueIn(await exam.task("1").start())?.run).toEqual(run);
  expect(valueIn(await exam.discard())?.sittingId).toBe(older);
});
