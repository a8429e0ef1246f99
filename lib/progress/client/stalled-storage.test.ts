import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { openDB } from "idb";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { passesNow } from "@/lib/contract/testing";
import { databaseName, mayHoldRecords, ownersHere, runsDatabaseName } from "./database-name";
import { labDrafts } from "./drafts";
import { browserProgress } from "./progress";
import { labRuns } from "./runs";
import { deleteStorage, openStorage } from "./storage";
import { draftServer } from "./testing";
import type { LabDrafts } from "./types";

const files = (text: string) => ({ "queue.ts": text });
let server: ReturnType<typeof draftServer>;

beforeEach(() => {
  server = draftServer();
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("BroadcastChannel", undefined);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Lets virtual time pass. The database gets many turns in each second, because it runs on real ones. */
async function pass(seconds: number): Promise<void> {
  for (let step = 0; step < seconds * 50; step += 1) await vi.advanceTimersByTimeAsync(20);
}

async function settle<T>(work: Promise<T>): Promise<T | "still waiting"> {
  await pass(30);
  return Promise.race([work, Promise.resolve("still waiting" as const)]);
}

function openLab(owner: string | null): LabDrafts {
  const { fetch } = server;
  const drafts = labDrafts({ progress: browserProgress(owner, { fetch }), lab: "queue", fetch });
  onTestFinished(() => drafts.close());
  return drafts;
}

/** Keeps a transaction open, as a suspended tab does. Returns a function that ends it. */
async function stall(owner: string | null, nameOf = databaseName): Promise<() => void> {
  const db = await openDB(nameOf(owner));
  const names = [...db.objectStoreNames];
  const store = db.transaction(names, "readwrite").objectStore(names[0]!);
  let isHeld = true;
  async function hold(): Promise<void> {
    while (isHeld) await store.get("none");
  }
  void hold();
  const release = (): void => void (isHeld = false);
  onTestFinished(release);
  return release;
}

it("sends every edit to the account, and waits for the storage only once", async () => {
  const drafts = openLab("ada");
  await drafts.load();
  await stall("ada");
  drafts.save(files("first"));
  await pass(15);
  expect(server.draft?.files).toEqual(files("first"));
  drafts.save(files("second"));
  await pass(3);
  expect(server.draft?.files).toEqual(files("second"));
  expect(drafts.status().state).toBe("server");
});

it("opens the lab with the account's draft", async () => {
  server.draft = { revision: 1, files: files("the account's"), savedAt: 1 };
  (await openStorage("ada")).close();
  await stall("ada");
  expect(await settle(openLab("ada").load())).toEqual(files("the account's"));
});

const sentOf = (kind: string) =>
  server.asked.flatMap(({ body }) => (body as Record<string, object[]> | null)?.[kind] ?? []);

it("sends progress from a page that opens while only the runs' database is stalled", async () => {
  const earlier = await openStorage("ada");
  await earlier.all("runs");
  earlier.close();
  await stall("ada", runsDatabaseName);
  const progress = browserProgress("ada", { fetch: server.fetch });
  await settle(progress.markLessonRead("queues"));
  expect(sentOf("lessons")).toMatchObject([{ lesson: "queues" }]);
  expect(await settle(progress.push())).toBe(false);
});

it("sends answers, readings and stages when the storage stalls under an open page", async () => {
  const progress = browserProgress("ada", { fetch: server.fetch });
  await progress.loadEvidence();
  await stall("ada");
  await stall("ada", runsDatabaseName);
  const runs = labRuns({ progress, lab: "queue", labVersion: "1" });
  const calls = Promise.allSettled([
    progress.answerQuiz("queues", { question: "order", options: ["a"], correct: true }),
    progress.markLessonRead("queues"),
    runs.keep({} as never, passesNow("add")),
  ]);
  expect(await settle(calls)).toMatchObject([{ status: "rejected" }, { status: "rejected" }, {}]);
  expect(sentOf("quizAnswers")).toMatchObject([{ question: "order" }]);
  expect(sentOf("lessons")).toMatchObject([{ lesson: "queues" }]);
  expect(sentOf("stages")).toMatchObject([{ lab: "queue", stage: "add" }]);
});

it("warns a guest, and stores the newest edit when the storage responds again", async () => {
  const drafts = openLab(null);
  await drafts.load();
  const release = await stall(null);
  drafts.save(files("first"));
  await pass(15);
  expect(drafts.status()).toMatchObject({ state: "failed", problem: "refused" });
  drafts.save(files("second"));
  await pass(1);
  release();
  await pass(1);
  await drafts.flush();
  expect(drafts.status().state).toBe("device");
  expect(await openLab(null).load()).toEqual(files("second"));
});

it("does not take a page that was busy or asleep for stalled storage", async () => {
  const storage = await openStorage(null);
  const reading = storage.all("lessons");
  // However long the page was blocked, only the timers that were already set run after that.
  vi.runOnlyPendingTimers();
  expect(await reading).toEqual([]);
});

it("does not wait forever for a deletion, or for the list of databases", async () => {
  (await openStorage("ada")).close();
  await stall("ada");
  const silent = { databases: () => new Promise<never>(() => undefined) };
  const calls = Promise.all([deleteStorage("ada"), ownersHere(silent), mayHoldRecords(silent)]);
  expect(await settle(calls)).toEqual([undefined, [], true]);
});
