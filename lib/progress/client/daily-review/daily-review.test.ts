import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createMissionPass } from "@/lib/contract/mission";
import { browserProgress } from "../progress";
import { FakeServer } from "../testing";
import { DailyReview } from "./daily-review";

const questions = ["a", "b", "c", "d", "e", "f"];
const course = {
  lessons: [
    { id: "raft", questions, generators: ["vote"], missions: ["outage"] },
    { id: "etcd", questions, generators: [], missions: [] },
  ],
  missionLab: "cluster",
};
const server = new FakeServer().on("GET /api/review/missions/outage", () => ({
  body: { isOpen: true },
}));

function setClock(day: number, hour = 12, minute = 0): void {
  vi.setSystemTime(new Date(2027, 0, 1 + day, hour, minute));
}

function openTab(topics = {}) {
  const progress = browserProgress(null);
  const review = new DailyReview(progress, { ...course, topics }, server.fetch);
  const left = async () => (await review.today()).left;
  return {
    progress,
    review,
    left,
    ids: async () => (await left()).map(({ id }) => id),
    answer: (lesson: string, question: string, correct: boolean) =>
      progress.answerQuiz(lesson, { question, options: ["x"], correct }),
  };
}

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  vi.useFakeTimers({ toFake: ["Date"] });
  setClock(0);
});
afterEach(() => vi.useRealTimers());

it("brings back a miss the next day, even one that a second try has replaced, and a right answer later", async () => {
  const { progress, answer, ids } = openTab();
  await answer("raft", "a", true);
  await answer("raft", "b", false);
  setClock(0, 12, 1);
  await answer("raft", "b", true);
  await answer("raft", "removed", false);
  await progress.markLessonRead("raft");
  expect(await ids()).toEqual([]);
  setClock(1);
  expect(await ids()).toEqual(["raft/b", "generator:vote"]);
  setClock(3);
  expect(await ids()).toEqual(["raft/b", "generator:vote", "raft/a"]);
});

it("waits longer after each right answer, and starts over after a miss", async () => {
  const { review, answer, left } = openTab();
  await answer("raft", "a", true);
  const days = [0];
  for (let day = 1; days.length < 5; day++) {
    setClock(day);
    const [item] = await left();
    if (!item) continue;
    days.push(day);
    await review.record(item, days.length === 4 ? "wrong" : "right");
  }
  const [first = 0, second = 0, third = 0, afterMiss] = days.slice(1).map((d, i) => d - days[i]!);
  expect([first < second, second < third]).toEqual([true, true]);
  expect(afterMiss).toBeLessThan(second);
});

it("makes one session of a year's absence, in which lessons take turns, and a second tab continues it", async () => {
  const one = openTab();
  const other = openTab();
  for (const lesson of ["raft", "etcd"])
    for (const question of questions) await one.answer(lesson, question, question !== "f");
  setClock(365);
  const session = await one.left();
  expect(session.map(({ name }) => name).join("")).toBe("ffaabbcc");
  await one.review.record(session[0]!, "wrong");
  setClock(365, 12, 1);
  await other.review.record(session[0]!, "right");
  expect(await other.review.today()).toMatchObject({
    done: [{ item: session[0], result: "wrong" }],
    left: session.slice(1),
  });
  for (const item of session) await other.review.record(item, "right");
  expect(await one.left()).toEqual([]);
});

it("asks one item of a topic in a session, also after a reload, and the others on later days", async () => {
  const topics = {
    "raft/a": "terms",
    "raft/b": "terms",
    "generator:vote": "terms",
    "etcd/a": "terms",
  };
  const { progress, review, answer, left, ids } = openTab(topics);
  for (const question of ["a", "b", "c"]) await answer("raft", question, false);
  await answer("etcd", "a", false);
  await progress.markLessonRead("raft");
  setClock(1);
  expect(await ids()).toEqual(["raft/a", "etcd/a", "raft/c"]);
  for (const item of await left()) await review.record(item, "right");
  expect(await openTab(topics).ids()).toEqual([]);
  setClock(2);
  expect(await ids()).toEqual(["raft/b"]);
});

it("does not start a new day for somebody who is still up", async () => {
  const { answer, ids } = openTab();
  await answer("raft", "a", false);
  setClock(1, 3, 55);
  expect(await ids()).toEqual([]);
  await answer("raft", "b", false);
  setClock(1, 4, 5);
  expect(await ids()).toEqual(["raft/a"]);
  setClock(1, 10);
  expect(await ids()).toEqual(["raft/a", "raft/b"]);
});

it("is not held up by answers from a clock that was years ahead", async () => {
  const { review, answer, left, ids } = openTab();
  setClock(2000);
  await answer("raft", "a", false);
  setClock(2001);
  await review.record((await left())[0]!, "wrong");
  setClock(0);
  expect(await ids()).toEqual([]);
  setClock(1);
  expect(await ids()).toEqual(["raft/a"]);
  await review.record((await left())[0]!, "right");
  expect(await ids()).toEqual([]);
});

it("keeps its schedule through a visit with a clock that is years behind", async () => {
  const { answer, ids } = openTab();
  await answer("raft", "a", true);
  setClock(-9000);
  expect(await ids()).toEqual([]);
  setClock(1);
  expect(await ids()).toEqual([]);
  setClock(3);
  expect(await ids()).toEqual(["raft/a"]);
});

it("offers a solved mission after a week, on one seed until it is skipped, and then not for another week", async () => {
  const { progress, review, ids } = openTab();
  await progress.recordEvidence("cluster", [createMissionPass("outage")]);
  setClock(6);
  expect(await ids()).toEqual([]);
  setClock(7);
  const first = await review.today();
  expect((await openTab().review.today()).missionSeed).toBe(first.missionSeed);
  await review.record(first.left[0]!, "skipped");
  setClock(13);
  expect(await ids()).toEqual([]);
  setClock(14);
  expect(await ids()).toEqual(["mission:outage"]);
  expect((await review.today()).missionSeed).not.toBe(first.missionSeed);
});

it("finishes a session although the storage is full, and says that it was not saved", async () => {
  const { progress, review, answer, left } = openTab();
  await answer("raft", "a", false);
  setClock(1);
  (await progress.opened).update = () => Promise.reject(new DOMException("", "QuotaExceededError"));
  expect(await review.record((await left())[0]!, "right")).toBe(false);
  expect(await review.today()).toMatchObject({ done: [{ result: "right" }], left: [] });
});
