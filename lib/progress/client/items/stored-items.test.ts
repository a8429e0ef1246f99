import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { browserProgress } from "../progress";
import { deleteStorage, openStorage } from "../storage";
import { draftServer } from "../testing";
import { addItems, type Entry } from "./records";
import { StoredItems } from "./stored-items";

/** The length of the longest text that the browser can still store. */
let room = Infinity;
const { put } = IDBObjectStore.prototype;
IDBObjectStore.prototype.put = function (value: { text?: string }, key) {
  if ((value.text?.length ?? 0) > room) throw new DOMException("full", "QuotaExceededError");
  return put.call(this, value, key);
};

function newBrowser(): void {
  room = Infinity;
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", memoryStorage());
}
beforeEach(newBrowser);
afterEach(() => vi.unstubAllGlobals());

async function tab(owner: string | null): Promise<StoredItems> {
  const progress = browserProgress(owner, {
    fetch: draftServer().fetch,
    ownsGuestWork: async () => true,
  });
  const items = new StoredItems(async () => progress);
  await items.sync();
  return items;
}
const textsOf = async (owner: string | null) => (await tab(owner)).state().texts;
function save(items: StoredItems, changes: Record<string, string>): Promise<void> {
  items.set(changes);
  return items.sync();
}

it("moves the work of earlier releases to one owner, once there is room", async () => {
  localStorage.setItem("reconcile.exercise.ts.quorum", '"answer"');
  localStorage.setItem("reconcile.exercise.ts.quorum.solved", "true");
  localStorage.setItem("reconcile.hints.queue", "[2,1]");
  localStorage.setItem("reconcile.hints.damaged", "{");
  localStorage.setItem("reconcile.cluster.files", '[["a","1"]]');
  room = 0;
  await tab("ada");
  room = Infinity;
  expect(await textsOf("ada")).toEqual({
    "exercise/ts.quorum": "answer",
    "solved/ts.quorum": "true",
    "hints/queue": "2,1",
    "file/a": "1",
  });
  expect([await textsOf("bob"), await textsOf(null)]).toEqual([{}, {}]);
});

it("gives earlier work to nobody in a browser that several have used, until somebody claims it", async () => {
  await tab("ada");
  localStorage.setItem("reconcile.cluster.files", '[["a","1"]]');
  for (const owner of [null, "bob", "ada"]) {
    const { texts, unclaimed } = (await tab(owner)).state();
    expect([texts, unclaimed]).toEqual([{}, ["file/a"]]);
  }
  const ada = await tab("ada");
  ada.claim();
  await ada.sync();
  expect(ada.state()).toMatchObject({ texts: { "file/a": "1" }, unclaimed: [] });
  const { texts, unclaimed } = (await tab("bob")).state();
  expect([texts, unclaimed]).toEqual([{}, []]);
});

it("moves each practice exam of earlier releases to the account that took it", async () => {
  const record = { lastSources: ["a", "b"], sitting: { id: "s", endsAt: 5 } };
  localStorage.setItem("reconcile-practice-exam/ada", JSON.stringify(record));
  expect(await textsOf("bob")).toEqual({});
  expect(await textsOf("ada")).toEqual({
    "practice/s": '{"id":"s","endsAt":5}',
    "practiced/last": "a,b",
  });
});

it("adds a guest's items to the account, and replaces none", async () => {
  await save(await tab("ada"), { "file/a": "mine", "hints/queue": "2" });
  await save(await tab(null), { "file/a": "guest", "hints/queue": "1,3" });
  expect(await textsOf("ada")).toEqual({
    "file/a": "mine",
    "file/a.bak": "guest",
    "hints/queue": "2,3",
  });
  expect(await textsOf(null)).toEqual({});
});

it("keeps a text that another page stored while this page's write was waiting", async () => {
  const storage = await openStorage(null);
  const later = await tab(null);
  const update: typeof storage.update = async (...args) => {
    await save(later, { "file/a": "newer" });
    return storage.update(...args);
  };
  const opened = Promise.resolve({ ...storage, update });
  await save(new StoredItems(async () => ({ owner: null, opened })), { "file/a": "older" });
  expect(await textsOf(null)).toEqual({ "file/a": "newer", "file/a.bak": "older" });
});

it("adds a file's items once, and names those that do not fit", async () => {
  await save(await tab(null), { a: "mine" });
  room = 6;
  const loaded: Entry[] = [
    ["dump", "far too long"],
    ["a", "theirs"],
  ];
  for (let i = 0; i < 2; i++)
    expect(await addItems(await openStorage(null), loaded)).toEqual(["dump"]);
  expect(await textsOf(null)).toEqual({ a: "mine", "a.bak": "theirs" });
});

it("says that storage is refused, and keeps the items in the page", async () => {
  vi.stubGlobal("indexedDB", undefined);
  const items = await tab(null);
  await save(items, { a: "1" });
  expect(items.state()).toMatchObject({ texts: { a: "1" }, problems: { a: "refused" } });
});

it("stores a page's items again after the browser has deleted them", async () => {
  const items = await tab(null);
  await save(items, { a: "1" });
  await deleteStorage(null);
  await save(items, { b: "2" });
  expect(await textsOf(null)).toEqual({ a: "1", b: "2" });
});

it("loses no word that two tabs type while the disk fills up, and says when it is full", async () => {
  const step = fc.tuple(fc.nat(1), fc.constantFrom("a", "b"), fc.boolean());
  const walk = fc.property(fc.array(step), async (steps) => {
    newBrowser();
    const tabs = [await tab("ada"), await tab("ada")];
    for (const [word, [index, key, isFull]] of steps.entries()) {
      const items = tabs[index]!;
      room = isFull ? 0 : Infinity;
      await save(items, { [key]: `${items.state().texts[key] ?? ""}<${word}>` });
      expect(Object.values(items.state().problems).includes("full")).toBe(isFull);
    }
    room = Infinity;
    for (const items of tabs) await items.sync();
    const all = Object.values(await textsOf("ada")).join();
    for (const word of steps.keys()) expect(all).toContain(`<${word}>`);
  });
  await fc.assert(walk, walkRuns(50));
});
