import { expect, it } from "vitest";
import type { ExamStanding } from "@/lib/contract/exam";
import { memoryItems } from "@/tests/helpers/memory-items";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import type { Reply } from "../assigned/services";
import { valueIn, type ExamServer } from "./services";
import { SittingStore } from "./sitting-store";
import { recordingOf, smallExam } from "./testing";

/** A started exam, on a server whose clock is years from the browser's. */
async function setUp(changes: Partial<ExamStanding> = {}) {
  const world = { isOnline: true, acceptsRuns: true, lostKey: "", droppedId: "", skipped: 0 };
  const now = () => Math.round(Date.UTC(2040, 0, 1) + performance.now() + world.skipped);
  const exam = smallExam(memoryItems(), { now });
  const reach = async <T>(request: () => Promise<Reply<T>>): Promise<Reply<T>> =>
    world.isOnline ? request() : "offline";
  async function standing(): Promise<ExamStanding> {
    const value = valueIn(await exam.standing())!;
    return { ...value, ...changes, taskCount: value.taskCount - (world.droppedId ? 1 : 0) };
  }
  const server: ExamServer = {
    standing: () => reach(async () => ({ value: await standing() })),
    start: () =>
      reach(async () => {
        const tasks = valueIn(await exam.start())!.tasks.filter(({ id }) => id !== world.droppedId);
        return { value: { standing: await standing(), tasks } };
      }),
    save: (work) => reach(() => exam.save(work)),
    discard: () => reach(() => exam.discard()),
    results: () => reach(() => exam.results()),
    task(id) {
      const task = exam.task(id);
      return {
        standing: () => reach(() => task.standing()),
        start: (key) => reach(() => task.start(key)),
        save: async (run) =>
          world.acceptsRuns && run.key !== world.lostKey ? reach(() => task.save(run)) : "offline",
      };
    },
  };
  const browser = memoryStorage();
  const newPage = (storage = browser) => new SittingStore(server, () => storage);
  async function openPage(storage = browser): Promise<SittingStore> {
    const page = newPage(storage);
    await page.sync();
    return page;
  }
  const store = await openPage();
  expect(await store.start()).toBeUndefined();
  return { world, store, openPage, newPage };
}

/** Opens the mission, and runs these commands in it. */
async function play(store: SittingStore, ...lines: string[]) {
  const autosave = store.autosaveOf("1")!;
  const { seed } = (await autosave.open("newest"))!;
  const work = { recording: recordingOf(seed, ...lines), sources: {}, isFinished: false };
  autosave.record(work);
  return { autosave, work };
}

it("opens a mission and takes an answer without a connection, and sends both later", async () => {
  const { world, store, openPage } = await setUp();
  expect(store.state().progress).toEqual({ 1: "untouched", 2: "untouched" });
  world.isOnline = false;
  await play(store, "kubectl get pods");
  await store.answer("2", "a");
  const work = { answers: { 2: "a" }, progress: { 1: "undiagnosed", 2: "done" } };
  expect(store.state()).toMatchObject({ ...work, hasUnsent: true, isOffline: true });
  expect(store.state().shouldStayOpen).toBe(true);

  world.isOnline = true;
  await store.sync();
  expect(store.state()).toMatchObject({
    hasUnsent: false,
    isOffline: false,
    shouldStayOpen: false,
  });
  const otherComputer = await openPage(memoryStorage());
  expect(otherComputer.state()).toMatchObject(work);
});

it("sends a closed page's work from another page", async () => {
  const { world, store, openPage, newPage } = await setUp();
  world.isOnline = false;
  await play(store, "kubectl get pods");
  await store.answer("2", "a");
  expect(await newPage().sendUnsent()).toBe(false);

  world.isOnline = true;
  const elsewhere = newPage();
  expect(await elsewhere.sendUnsent()).toBe(false);
  expect(elsewhere.state().tasks).toBeUndefined();
  const otherComputer = await openPage(memoryStorage());
  expect(otherComputer.state().progress).toEqual({ 1: "undiagnosed", 2: "done" });
  await otherComputer.handIn();
  expect(await newPage().sendUnsent()).toBe(true);
});

it("keeps the work on a single mission where the mission's own page kept it", async () => {
  const { store } = await setUp({ singleMission: { taskId: "1", owner: "entry/assignment" } });
  expect(store.autosaveOf("1")?.owner).toBe("entry/assignment");
});

it("does not call it unsent work when only the cluster's clock has moved", async () => {
  const { store } = await setUp();
  const { autosave, work } = await play(store, "kubectl get pods");
  expect(store.state().hasUnsent).toBe(true);
  await store.sync();
  autosave.record({ ...work, recording: { ...work.recording, end: 9_000 } });
  expect(store.state().hasUnsent).toBe(false);
});

it("hands in only once the server has every command", async () => {
  const { world, store, openPage } = await setUp();
  world.acceptsRuns = false;
  await play(store, "kubectl get pods");
  expect(await store.handIn()).toBe(false);
  expect((await openPage(memoryStorage())).state().phase).toBe("running");

  world.acceptsRuns = true;
  expect(await store.handIn()).toBe(true);
  await store.sync();
  expect(store.state()).toMatchObject({ phase: "ended", results: { score: 10, maximum: 12 } });
});

it("does not hand in while an earlier attempt is unsent, although the newest has arrived", async () => {
  const { world, store } = await setUp();
  const { autosave, work } = await play(store, "kubectl apply -f fix.yaml");
  world.lostKey = autosave.state().run!.key;
  world.skipped += 1_000;
  autosave.startOver();
  autosave.record({ ...work, recording: { ...work.recording, inputs: [] } });
  expect(await store.handIn()).toBe(false);
  expect(store.state()).toMatchObject({ hasUnsent: true, progress: { 1: "started" } });
  world.lostKey = "";
  expect(await store.handIn()).toBe(true);
});

it("keeps the latest answer and command when a slow response sets the clock back", async () => {
  const { world, store, openPage } = await setUp();
  const { autosave, work } = await play(store, "ls");
  await store.answer("2", "a");
  world.skipped = -5_000;
  await Promise.all([store.sync(), autosave.sync()]);
  autosave.record({ ...work, recording: recordingOf(work.recording.seed, "ls", "pwd") });
  await store.answer("2", "b");

  const other = await openPage(memoryStorage());
  expect(other.state().answers).toEqual({ 2: "b" });
  expect((await other.autosaveOf("1")!.open("newest"))?.run?.recording.inputs).toHaveLength(2);
});

it("marks a task that is dropped during the sitting, and shows one that is restored", async () => {
  const { world, store, openPage } = await setUp();
  const [mission] = store.state().tasks!;
  world.droppedId = "1";
  await store.sync();
  expect(store.state().progress).toEqual({ 1: "dropped", 2: "untouched" });
  const reloaded = await openPage();
  expect(reloaded.state().tasks).toMatchObject([{ number: 2 }]);

  world.droppedId = "";
  await Promise.all([store.sync(), reloaded.sync()]);
  expect(store.state().progress[1]).toBe("untouched");
  expect(store.state().tasks?.[0]).toBe(mission);
  expect(reloaded.state().tasks).toMatchObject([{ number: 1 }, { number: 2 }]);
});

it("sends an earlier page's work after the end, before it asks for the results", async () => {
  const { world, store, openPage } = await setUp();
  world.isOnline = false;
  await play(store, "kubectl get pods");
  await store.answer("2", "b");
  Object.assign(world, { isOnline: true, acceptsRuns: false, skipped: 3_600_000 });

  const reloaded = await openPage();
  expect(reloaded.state()).toMatchObject({ phase: "ended", hasUnsent: true, results: undefined });
  world.acceptsRuns = true;
  await reloaded.sync();
  expect(reloaded.state()).toMatchObject({ hasUnsent: false, results: { score: 12 } });
});

it("shows a second tab's work, and ends when that tab hands in", async () => {
  const { store, openPage } = await setUp();
  const second = await openPage();
  await play(second, "kubectl get pods");
  await second.answer("2", "b");
  await store.sync(true);
  expect(store.state()).toMatchObject({ answers: { 2: "b" }, progress: { 1: "undiagnosed" } });
  await second.handIn();
  await store.sync();
  expect(store.state().phase).toBe("ended");
});

it("keeps nothing of a sitting that has been replaced", async () => {
  const { store } = await setUp();
  await play(store, "kubectl get pods");
  await store.answer("2", "b");
  await store.handIn();
  await store.sync();
  await store.discard();
  expect(store.state()).toMatchObject({ phase: "ready", tasks: undefined, results: undefined });
  await store.start();
  expect(store.state().progress).toEqual({ 1: "untouched", 2: "untouched" });
});
