/** The tabs in these tests hear no messages and have no timers, so each test fixes one order. */
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { openSavers, trySending } from "@/lib/browser/savers";
import type { SourceFiles } from "@/lib/contract/report";
import { writeFirstStorage } from "@/tests/helpers/first-storage";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { maxWriters } from "../lineage";
import { labDrafts } from "./drafts";
import type { Fetch } from "./http";
import { browserProgress } from "./progress";
import { deleteStorage } from "./storage";
import { draftServer } from "./testing";
import type { LabDrafts } from "./types";
import { collectWork } from "./work-file/collect";
import { mergeWork } from "./work-file/merge";

const files = (text: string): SourceFiles => ({ "queue.ts": text });
const delays = { store: 1e8, send: 1e8, retry: 1e8 };
const tabs: LabDrafts[] = [];
let server: ReturnType<typeof draftServer>;

beforeEach(() => {
  server = draftServer();
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", memoryStorage());
  vi.stubGlobal("BroadcastChannel", undefined);
  vi.useFakeTimers({ toFake: ["Date", "setTimeout", "clearTimeout"] });
});
afterEach(() => {
  for (const tab of tabs.splice(0)) tab.close();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Each owner stands for one device of the same account, with its own storage. Null is a guest. */
async function openTab(owner: string | null, fetch: Fetch = server.fetch): Promise<LabDrafts> {
  const progress = browserProgress(owner, { fetch });
  const tab = labDrafts({ progress, lab: "queue", fetch, delays, device: owner ?? undefined });
  tabs.push(tab);
  await tab.load();
  return tab;
}

function typeText(tab: LabDrafts, text: string): void {
  vi.advanceTimersByTime(100);
  tab.save(files(text));
}

async function saveText(tab: LabDrafts, text: string): Promise<void> {
  typeText(tab, text);
  await tab.flush();
}

function saveElsewhere(text: string, device = "desk"): void {
  vi.advanceTimersByTime(100);
  server.account.save(
    { files: files(text), device, base: server.draft?.revision ?? 0 },
    Date.now(),
  );
}

async function readHistory(tab: LabDrafts): Promise<string[]> {
  const { copies } = await tab.history();
  return copies.map((copy) => `${copy.why}: ${copy.files["queue.ts"]}`);
}

/** Returns the function that frees the disk. */
function fillDisk(): () => void {
  const put = vi.spyOn(IDBObjectStore.prototype, "put").mockImplementation(() => {
    throw new DOMException("full", "QuotaExceededError");
  });
  return () => put.mockRestore();
}

describe("between tabs", () => {
  it("a frozen tab's edit right after an eviction leaves a copy of the other tab's text", async () => {
    const channels: { onmessage?: () => void }[] = [];
    vi.stubGlobal("BroadcastChannel", function () {
      const channel = { postMessage() {}, close() {}, onmessage() {} };
      channels.push(channel);
      return channel;
    });
    const active = await openTab(null);
    await saveText(active, "a");
    const frozen = await openTab(null);
    await saveText(active, "a b");
    await deleteStorage(null);
    // A message makes the active tab notice the eviction.
    const noticed = new Promise((resolve) => active.subscribe(resolve));
    channels[0]?.onmessage?.();
    await noticed;
    await saveText(frozen, "a c");
    expect(await active.load()).toEqual(files("a c"));
    expect(await readHistory(active)).toContain("conflict: a b");
  });

  it("a work file's draft is no conflict for an open tab", async () => {
    const tab = await openTab(null);
    await saveText(tab, "old");
    const progress = browserProgress(null);
    const work = await collectWork(progress);
    const loaded = { lab: "queue", files: files("loaded"), savedAt: Date.now() + 1 };
    await mergeWork(progress, { ...work, drafts: [loaded] });
    expect(await tab.load()).toEqual(files("loaded"));
    const copies = await (await progress.opened).copies("queue");
    expect(copies).toMatchObject([{ files: files("old"), why: "merge" }]);
  });

  it.each([null, "laptop"])(
    "a disk that fills between two hidden tabs' writes rolls nothing back (%s)",
    async (owner) => {
      const first = await openTab(owner);
      const second = await openTab(owner);
      let freeDisk = fillDisk();
      server.online = false;
      typeText(first, "a");
      first.leave();
      await first.flush();
      await second.comeBack();
      await saveText(second, "a b");
      // The older text reaches the disk, and the newer one only the buffer.
      freeDisk();
      vi.advanceTimersByTime(100);
      await first.flush();
      freeDisk = fillDisk();
      second.leave();
      await second.flush();
      first.leave();
      expect(await second.load()).toEqual(files("a b"));
      freeDisk();
      server.online = true;
      const next = await openTab(owner);
      expect(await next.load()).toEqual(files("a b"));
      expect(next.status()).toEqual({ state: owner ? "server" : "device" });
    },
  );

  it("a disk that fills while hidden tabs rewrite an evicted draft rolls nothing back", async () => {
    const newer = await openTab(null);
    await saveText(newer, "a");
    const older = await openTab(null);
    await saveText(newer, "a b");
    await deleteStorage(null);
    await older.flush();
    fillDisk();
    await newer.flush();
    newer.close();
    older.close();
    expect(await (await openTab(null)).load()).toEqual(files("a b"));
  });

  it("a tab that continues a fresh start does not overwrite its own earlier save", async () => {
    const old = await openTab("laptop");
    await saveText(old, "an hour of work");
    await deleteStorage("laptop");
    server.online = false;
    await saveText(await openTab("laptop"), "x");
    await old.comeBack();
    server.online = true;
    await saveText(old, "x y");
    expect(old.status().conflict).toMatchObject({ there: files("an hour of work") });
  });
});

describe("with the account", () => {
  it("the response to an earlier edit does not mark a later one as saved", async () => {
    const tab = await openTab("laptop", async (url, init) => {
      const response = await server.fetch(url, init);
      if (init?.method === "PUT") typeText(tab, "a b");
      return response;
    });
    const claimed = new Set<string | undefined>();
    tab.subscribe(() => {
      if (tab.status().state === "server") claimed.add(server.draft?.files["queue.ts"]);
    });
    await saveText(tab, "a");
    expect([...claimed]).toEqual(["a b"]);
  });

  it("a closing page sends its edit once, although another request is open", async () => {
    const fetch = vi.fn(server.fetch);
    const tab = await openTab("laptop", fetch);
    await new Promise<void>((requested) => {
      fetch.mockImplementationOnce(() => new Promise(() => requested()));
      void tab.comeBack();
    });
    typeText(tab, "a");
    tab.leave();
    tab.leave();
    const saves = server.asked.filter(({ method }) => method === "PUT");
    expect(saves).toMatchObject([{ body: { files: files("a") } }]);
  });

  it("a page that comes back is saved, although its last request never ended", async () => {
    const tab = await openTab("laptop", (url, init) => {
      const response = server.fetch(url, init);
      return init?.keepalive ? new Promise(() => {}) : response;
    });
    typeText(tab, "a");
    tab.leave();
    await tab.comeBack();
    expect(tab.status()).toEqual({ state: "server" });
  });

  it("a sign-out learns whether the account has the text, also in a conflict", async () => {
    await saveText(await openTab("laptop"), "a");
    vi.stubGlobal("window", new EventTarget());
    vi.stubGlobal("document", new EventTarget());
    server.online = false;
    const tab = await openTab("laptop");
    expect(await trySending(openSavers())).toBe(true);
    typeText(tab, "a b");
    expect(await trySending(openSavers())).toBe(false);
    server.online = true;
    saveElsewhere("a c");
    await tab.comeBack();
    fillDisk();
    typeText(tab, "a b d");
    expect(await trySending(openSavers())).toBe(true);
    const copies = [...server.account.copies.values()];
    expect(copies.map((copy) => copy.files)).toContainEqual(files("a b d"));
  });

  it("a listener that throws does not end saving", async () => {
    const tab = await openTab("laptop");
    const unsubscribe = tab.subscribe(() => {
      throw new Error("broken");
    });
    await expect(tab.flush()).rejects.toThrow("broken");
    unsubscribe();
    await saveText(tab, "a");
    expect(server.draft?.files).toEqual(files("a"));
  });

  it("a buffer from before 1.1 continues its record", async () => {
    saveElsewhere("a", "laptop");
    const draft = { lab: "queue", files: files("a"), base: 1, savedAt: 1, synced: true };
    await writeFirstStorage("laptop", { drafts: { queue: draft } });
    const buffered = JSON.stringify({ files: files("a b"), at: 2 });
    localStorage.setItem("reconcile-last-words:laptop:queue:page", buffered);
    await openTab("laptop");
    expect(server.draft?.files).toEqual(files("a b"));
  });

  it("a full disk is no failure once the account has the text", async () => {
    const tab = await openTab("laptop");
    fillDisk();
    await saveText(tab, "a");
    expect(tab.status()).toEqual({ state: "server" });
  });

  it("a refusal is explained, and the next edit is sent", async () => {
    const fetch = vi.fn(server.fetch);
    const tab = await openTab("laptop", fetch);
    const reason = { en: "too large", zh: "太大" };
    fetch.mockResolvedValueOnce(Response.json({ message: reason }, { status: 413 }));
    await saveText(tab, "large");
    expect(tab.status()).toEqual({ state: "device", link: "refused", reason });
    await saveText(tab, "small");
    expect(tab.status()).toEqual({ state: "server" });
  });

  it("a device types on without a question after another one has chosen its text", async () => {
    const laptop = await openTab("laptop");
    const desk = await openTab("desk");
    await saveText(desk, "desk");
    await saveText(laptop, "laptop");
    await laptop.resolve(files("desk"));
    expect(laptop.status()).toEqual({ state: "server" });
    await saveText(desk, "desk, continued");
    expect(await laptop.load()).toEqual(files("desk, continued"));
  });

  it("an unsent edit is asked about after the lineage has dropped its writer", async () => {
    const tab = await openTab("laptop");
    await saveText(tab, "a");
    typeText(tab, "a b");
    for (let visit = 0; visit <= maxWriters; visit += 1) saveElsewhere(`${visit}`, `desk.${visit}`);
    await tab.flush();
    expect(tab.status().conflict).toMatchObject({ here: files("a b") });
    await tab.resolve(files("a b"));
    await saveText(await openTab("desk"), "a b c");
    expect(await tab.load()).toEqual(files("a b c"));
  });

  it("a restored backup gets the newer text again, unless another device has built on it", async () => {
    const tab = await openTab("laptop");
    await saveText(tab, "a");
    const backup = server.draft;
    await saveText(tab, "a b");
    server.account.draft = backup;
    await tab.comeBack();
    expect(server.draft?.files).toEqual(files("a b"));
    server.account.draft = backup;
    for (const text of ["a c", "a c d"]) saveElsewhere(text);
    await tab.comeBack();
    expect(tab.status().conflict).toMatchObject({ here: files("a b"), there: files("a c d") });
  });

  it.each([
    { synced: false, revision: 5, shown: "here", asks: false },
    { synced: false, revision: 6, shown: "here", asks: true },
    { synced: true, revision: 6, shown: "there", asks: false },
    { synced: true, revision: 5, shown: "here", asks: true },
  ])(
    "a record from before 1.1 is compared by revision: %o",
    async ({ synced, revision, shown, asks }) => {
      const draft = { lab: "queue", files: files("here"), base: 5, savedAt: 1, synced };
      await writeFirstStorage("laptop", { drafts: { queue: draft } });
      server.draft = { revision, files: files("there"), savedAt: 2 };
      const tab = await openTab("laptop");
      expect(await tab.load()).toEqual(files(shown));
      expect(tab.status().conflict !== undefined).toBe(asks);
      expect(server.draft.files).toEqual(files(asks ? "there" : shown));
    },
  );
});
