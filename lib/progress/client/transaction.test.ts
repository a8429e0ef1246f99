import "fake-indexeddb/auto";
import { openDB } from "idb";
import { expect, it, vi } from "vitest";

it("frees the database while the page is cached, and repeats its writes in order when it is restored", async () => {
  const page = new EventTarget();
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.resetModules();
  const { transact } = await import("./transaction");
  vi.unstubAllGlobals();
  const db = await openDB("cached page", 1, { upgrade: (fresh) => fresh.createObjectStore("log") });
  const append = (text: string) =>
    transact(db, ["log"], "readwrite", async (tx) => {
      const log = tx.objectStore("log");
      await log.put(`${await log.get("text")} ${text}`, "text");
    });
  await db.put("log", "start", "text");

  const writes = [append("one"), append("two")];
  page.dispatchEvent(Object.assign(new Event("pagehide"), { persisted: true }));
  writes.push(append("three"));
  expect(await db.get("log", "text")).toBe("start");
  await db.put("log", "another page", "text");

  page.dispatchEvent(new Event("pageshow"));
  await Promise.all(writes);
  expect(await db.get("log", "text")).toBe("another page one two three");
});
