import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { writeFirstStorage } from "@/tests/helpers/first-storage";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { databaseName, dailyReviewDatabaseName } from "./database-name";
import { labDrafts } from "./drafts";
import { encodeCopy } from "./drafts-on-device";
import { browserProgress } from "./progress";
import { deleteStorage, openStorage } from "./storage";
import { labsWithBufferedEdits, unloadBuffer } from "./unload-buffer";

const files = (text: string) => ({ "queue.ts": text });
const never = { store: 1e8, send: 1e8, retry: 1e8 };

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});
afterEach(() => vi.restoreAllMocks());

/** A guest's database as the first release wrote it. */
function writeFirstRelease(): Promise<void> {
  const copy = (id: string, lab: string, text: string, why: string) => ({
    [id]: { id, lab, files: files(text), why, savedAt: 40, synced: why === "edit" },
  });
  return writeFirstStorage(null, {
    drafts: { queue: { lab: "queue", files: files("draft"), base: 0, synced: false, savedAt: 50 } },
    kept: {
      ...copy("6c1f0f2e-1", "queue", "typed", "edit"),
      ...copy("0a7be3d1-2", "queue", "before the reset", "reset"),
      ...copy("f00d5a2b-3", "other", "of another lab", "edit"),
    },
    lessons: { workqueue: { lesson: "workqueue", readAt: 5, synced: false } },
  });
}

it("opens what the first release wrote, whole, also after an upgrade has failed", async () => {
  await writeFirstRelease();
  const { put } = IDBObjectStore.prototype;
  vi.spyOn(IDBObjectStore.prototype, "put")
    .mockImplementationOnce(put)
    .mockImplementationOnce(() => {
      throw new DOMException("full", "QuotaExceededError");
    });
  expect((await openStorage(null)).kind).toBe("memory");

  const progress = browserProgress(null);
  const drafts = labDrafts({ progress, lab: "queue", delays: never });
  expect(await drafts.load()).toEqual(files("draft"));
  expect(
    (await drafts.history()).copies.map((copy) => [copy.files["queue.ts"], copy.why]).sort(),
  ).toEqual([
    ["before the reset", "reset"],
    ["typed", "edit"],
  ]);
  expect((await progress.lessonsRead()).get("workqueue")).toBe(5);
  drafts.close();
});

it("opens the database anew when the browser has closed it, as after somebody cleared the site's data", async () => {
  const progress = browserProgress(null);
  const drafts = labDrafts({ progress, lab: "queue", delays: never });
  await drafts.load();
  drafts.save(files("a"));
  await drafts.flush();
  await new Promise((resolve) => {
    indexedDB.deleteDatabase(databaseName(null)).onsuccess = resolve;
  });
  drafts.save(files("a b"));
  await drafts.flush();
  expect(drafts.status().state).toBe("device");
  const later = labDrafts({ progress: browserProgress(null), lab: "queue", delays: never });
  expect(await later.load()).toEqual(files("a b"));
});

it("makes room among the copies when the disk is full, and says so when that does not help", async () => {
  const progress = browserProgress(null);
  const storage = await progress.opened;
  const copies = [
    encodeCopy("other", { files: files("before a reset"), savedAt: 0, why: "reset" }),
    ...[1, 2, 3, 4, 5, 6, 7, 8].map((savedAt) =>
      encodeCopy("other", { files: files(`${savedAt}`), savedAt, why: "edit" }),
    ),
  ];
  await storage.writeDraft("other", () => ({ copies }));
  const left = async () =>
    (await storage.copies("other")).map((copy) => copy.files["queue.ts"]).sort();
  const drafts = labDrafts({ progress, lab: "queue", delays: never });
  await drafts.load();
  const put = vi.spyOn(IDBObjectStore.prototype, "put");
  const full = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
  put.mockImplementationOnce(full);
  drafts.save(files("e"));
  await drafts.flush();
  expect(drafts.status().state).toBe("device");
  expect(await left()).toEqual(["5", "6", "7", "8", "before a reset"]);
  put.mockImplementation(full);
  for (const text of ["f", "g", "h"]) {
    drafts.save(files(text));
    await drafts.flush();
  }
  expect(await left(), "what did not help is not tried again").toEqual([
    "7",
    "8",
    "before a reset",
  ]);
  expect(drafts.status()).toMatchObject({ state: "failed", problem: "full" });
  put.mockRestore();
  await drafts.flush();
  expect(drafts.status()).toMatchObject({ state: "device" });
  vi.spyOn(IDBObjectStore.prototype, "put").mockImplementationOnce(full);
  drafts.save(files("long ".repeat(100)));
  await drafts.flush();
  expect(await left(), "a long text takes more than half").toEqual(["before a reset"]);
  drafts.close();
});

it("saves a second try at a question although the review's log cannot be written", async () => {
  const progress = browserProgress(null);
  await progress.answerQuiz("etcd", { question: "q", options: ["a"], correct: false });
  const storage = await progress.opened;
  const { update } = storage;
  storage.update = (store, ...rest) =>
    store === "reviews"
      ? Promise.reject(new DOMException("full", "QuotaExceededError"))
      : update(store, ...rest);
  await progress.answerQuiz("etcd", { question: "q", options: ["b"], correct: true });
  expect((await progress.quizAnswers("etcd")).get("q")).toMatchObject({ correct: true });
});

it("deletes all of an account's databases while they are open, and nobody else's", async () => {
  const databases = async () => (await indexedDB.databases()).map(({ name }) => name);
  async function openAll(owner: string): Promise<void> {
    const storage = await openStorage(owner);
    for (const store of ["stages", "attempts", "reviews"] as const) await storage.all(store);
  }
  await openAll("bob");
  const others = await databases();
  await openAll("ada");
  expect(await databases()).toContain(dailyReviewDatabaseName("ada"));
  vi.stubGlobal("localStorage", memoryStorage());
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const owner of ["ada", "bob"]) unloadBuffer(owner, "queue").keep({ files: {}, at: 1 });
  await deleteStorage("ada");
  expect(await databases()).toEqual(others);
  expect(["ada", "bob"].map(labsWithBufferedEdits)).toEqual([[], ["queue"]]);
});
