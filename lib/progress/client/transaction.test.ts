import "fake-indexeddb/auto";
import { openDB, unwrap } from "idb";
import { afterEach, expect, it, vi } from "vitest";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Loads the storage's modules into a page that can enter and leave the back/forward cache. */
async function openPage() {
  const page = new EventTarget();
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.resetModules();
  const { transact } = await import("./transaction");
  const db = await openDB("cached page", 1, { upgrade: (fresh) => fresh.createObjectStore("log") });
  await db.put("log", "start", "text");
  const append = (text: string) =>
    transact(db, ["log"], "readwrite", async (tx) => {
      const log = tx.objectStore("log");
      await log.put(`${await log.get("text")} ${text}`, "text");
      return text;
    });
  const leave = () => page.dispatchEvent(Object.assign(new Event("pagehide"), { persisted: true }));
  const restore = () => page.dispatchEvent(new Event("pageshow"));

  /** Leaves just before the next event of this type, and drops the event as Firefox does. */
  function leaveAndDrop(target: EventTarget, type: string): Promise<void> {
    const dispatch = target.dispatchEvent;
    return new Promise((resolve) => {
      const spy = vi.spyOn(target, "dispatchEvent");
      spy.mockImplementation(function (this: EventTarget, event) {
        if (event.type !== type) return dispatch.call(this, event);
        spy.mockRestore();
        leave();
        resolve();
        return true;
      });
    });
  }
  return { db, transact, append, leave, leaveAndDrop, restore };
}

it("frees the database while the page is cached, and repeats its writes in order when it is restored", async () => {
  const { db, append, leave, restore } = await openPage();
  const writes = [append("one"), append("two")];
  leave();
  writes.push(append("three"));
  expect(await db.get("log", "text")).toBe("start");
  await db.put("log", "another page", "text");

  restore();
  await Promise.all(writes);
  expect(await db.get("log", "text")).toBe("another page one two three");
});

it("finishes a write that committed while the page was cached, and does not repeat it", async () => {
  const { db, append, leaveAndDrop, restore } = await openPage();
  const left = leaveAndDrop(IDBTransaction.prototype, "complete");
  const write = append("one");
  await left;
  restore();
  expect(await write).toBe("one");
  await append("two");
  expect(await db.get("log", "text")).toBe("start one two");
});

it("finishes that write even if the connection was closed in the meantime", async () => {
  const { db, append, leaveAndDrop, restore } = await openPage();
  const left = leaveAndDrop(IDBTransaction.prototype, "complete");
  const write = append("one");
  await left;
  db.close();
  restore();
  expect(await write).toBe("one");
});

it("reports a write that failed while the page was cached", async () => {
  const { db, transact, leaveAndDrop, restore } = await openPage();
  const left = leaveAndDrop(IDBTransaction.prototype, "abort");
  const write = transact(db, ["log"], "readwrite", async (tx) => {
    // Only the transaction reports this failure, as when the disk turns out to be full.
    const request = unwrap(tx).objectStore("log").add("duplicate", "text");
    request.addEventListener("error", (event) => event.stopPropagation());
  });
  await left;
  restore();
  await expect(write).rejects.toMatchObject({ name: "ConstraintError" });
});

it("opens the device's storage if the page was cached while it was opening", async () => {
  const { leaveAndDrop, restore } = await openPage();
  const { openStorage } = await import("./storage");
  const left = leaveAndDrop(IDBOpenDBRequest.prototype, "success");
  const opening = openStorage("ada");
  await left;
  restore();
  expect((await opening).kind).toBe("device");
});

it("lists the databases again if the page was cached before the response", async () => {
  const { leave, restore } = await openPage();
  const { databaseName, ownersHere } = await import("./database-name");
  await openDB(databaseName("ada"));
  vi.spyOn(indexedDB, "databases").mockReturnValueOnce(new Promise(() => undefined));
  const owners = ownersHere();
  leave();
  restore();
  expect(await owners).toEqual(["ada"]);
});
