import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { deviceId, newWriter } from "./device";
import { labDrafts } from "./drafts";
import { browserProgress } from "./progress";
import { deleteStorage, inMemory } from "./storage";
import { draftServer, type FakeServer } from "./testing";
import type { LabDrafts } from "./types";

const files = (text: string) => ({ "queue.ts": text });
/** Nothing happens by itself in these tests: `flush` is what the timers would call. */
const never = { store: 1e8, send: 1e8, retry: 1e8 };

const open: LabDrafts[] = [];
function page(server: FakeServer, owner: string | null): LabDrafts {
  const drafts = labDrafts({
    progress: browserProgress(owner, { fetch: server.fetch }),
    lab: "queue",
    fetch: server.fetch,
    delays: never,
  });
  open.push(drafts);
  return drafts;
}
/** Resolves with the next change of the status or text. */
function change(drafts: LabDrafts): Promise<Record<string, string> | undefined> {
  return new Promise((resolve) => {
    const stop = drafts.subscribe((replaced) => {
      stop();
      resolve(replaced);
    });
  });
}
async function until(drafts: LabDrafts, holds: () => boolean): Promise<void> {
  while (!holds()) await change(drafts);
}

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});
afterEach(() => {
  for (const drafts of open.splice(0)) drafts.close();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

describe("drafts in the browser", () => {
  it("do not open before a slow account has responded", async () => {
    const server = draftServer();
    const laptop = page(server, "ada");
    await laptop.load();
    laptop.save(files("newer"));
    await laptop.flush();
    laptop.close();

    globalThis.indexedDB = new IDBFactory();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const phone = labDrafts({
      progress: browserProgress("ada", { fetch: server.fetch }),
      lab: "queue",
      delays: never,
      async fetch(...request) {
        await vi.advanceTimersByTimeAsync(10_000);
        return server.fetch(...request);
      },
    });
    open.push(phone);
    expect(await phone.load()).toEqual(files("newer"));
  });

  it("of a guest survive a reload, and nothing is sent", async () => {
    const server = draftServer();
    const before = page(server, null);
    expect(await before.load()).toBeUndefined();
    before.save(files("a"));
    expect(before.status().state).toBe("unsaved");
    await before.flush();
    expect(before.status().state).toBe("device");
    before.close();
    expect(await page(server, null).load()).toEqual(files("a"));
    expect(server.asked).toEqual([]);
  });

  it("that a reset took away are in the history, though their page was gone before it was written", async () => {
    const kept = new Map<string, string>();
    vi.stubGlobal("localStorage", {
      get length() {
        return kept.size;
      },
      key: (index: number) => [...kept.keys()][index] ?? null,
      getItem: (key: string) => kept.get(key) ?? null,
      setItem: (key: string, text: string) => void kept.set(key, text),
      removeItem: (key: string) => void kept.delete(key),
    });
    const server = draftServer();
    const before = page(server, null);
    await before.load();
    before.save(files("an hour of work"));
    before.save(files("starter"), "reset");
    before.leave();
    before.close();
    // What the page wrote to its database in its last moment did not get there.
    globalThis.indexedDB = new IDBFactory();
    const after = page(server, null);
    expect(await after.load()).toEqual(files("starter"));
    expect((await after.history()).copies).toContainEqual(
      expect.objectContaining({ files: files("an hour of work"), why: "reset" }),
    );
  });

  it("that only an open tab has after an eviction stay in the history when a new tab starts over", async () => {
    const server = draftServer();
    const old = page(server, null);
    await old.load();
    old.save(files("an hour of work"));
    await old.flush();
    await deleteStorage(null);
    const fresh = page(server, null);
    expect(await fresh.load()).toBeUndefined();
    for (const text of ["x", "xy"]) {
      const shown = change(old);
      fresh.save(files(text));
      await fresh.flush();
      expect(await shown).toEqual(files(text));
      await old.flush();
    }
    expect((await fresh.history()).copies.filter(({ why }) => why === "conflict")).toMatchObject([
      { files: files("an hour of work") },
    ]);
  });

  it("that were evicted stay the draft when a tab that missed them stores its older text", async () => {
    vi.stubGlobal("BroadcastChannel", undefined);
    vi.useFakeTimers({ toFake: ["Date"] });
    const server = draftServer();
    const active = page(server, null);
    const frozen = page(server, null);
    active.save(files("a"));
    await active.flush();
    await frozen.load();
    vi.advanceTimersByTime(1_000);
    active.save(files("ab"));
    await active.flush();
    await deleteStorage(null);
    await frozen.comeBack();
    await active.comeBack();
    expect(await page(server, null).load()).toEqual(files("ab"));
  });

  it("of an account reach the server, each on top of the revision before", async () => {
    const server = draftServer();
    const drafts = page(server, "ada");
    await drafts.load();
    for (const text of ["a", "b"]) {
      drafts.save(files(text));
      await drafts.flush();
    }
    expect(drafts.status()).toMatchObject({ state: "server" });
    expect(server.draft).toMatchObject({ revision: 2, files: files("b") });
    expect(
      server.asked.filter(({ method }) => method === "PUT").map(({ ifMatch }) => ifMatch),
    ).toEqual(['"0"', '"1"']);
  });

  it("written offline are on the device, survive a reload, and are sent once the server is back", async () => {
    const server = draftServer();
    server.online = false;
    const before = page(server, "ada");
    await before.load();
    before.save(files("on the train"));
    await before.flush();
    expect(before.status()).toMatchObject({ state: "device", link: "offline" });
    before.close();
    server.online = true;
    const after = page(server, "ada");
    expect(await after.load()).toEqual(files("on the train"));
    await until(after, () => after.status().state === "server");
    expect(server.draft?.files).toEqual(files("on the train"));
  });

  it("take a newer text of another device before anything can be typed", async () => {
    const server = draftServer();
    const first = page(server, "ada");
    await first.load();
    first.save(files("desk"));
    await first.flush();
    first.close();
    server.draft = { revision: 2, files: files("laptop"), savedAt: 2_000 };
    const again = page(server, "ada");
    expect(await again.load()).toEqual(files("laptop"));
    expect(again.status().state).toBe("server");
    expect((await again.history()).copies.map((copy) => copy.files)).toContainEqual(files("desk"));
  });

  it("that differ on two devices are a conflict: both are kept, and the choice is saved", async () => {
    const server = draftServer();
    const drafts = page(server, "ada");
    await drafts.load();
    server.draft = { revision: 1, files: files("theirs"), savedAt: 2_000, device: "desk" };
    drafts.save(files("mine"));
    await drafts.flush();
    expect(drafts.status().conflict).toMatchObject({ here: files("mine"), there: files("theirs") });
    expect(server.draft.files).toEqual(files("theirs"));
    await drafts.resolve(files("mine"));
    expect(drafts.status()).toMatchObject({ state: "server" });
    expect(drafts.status().conflict).toBeUndefined();
    expect(server.draft).toMatchObject({ revision: 2, files: files("mine") });
    expect((await drafts.history()).copies.map((kept) => kept.files["queue.ts"]).sort()).toEqual([
      "mine",
      "theirs",
    ]);
  });

  it("that were reset or restored over can be had back, under that name, on every device", async () => {
    const server = draftServer();
    const drafts = page(server, "ada");
    await drafts.load();
    drafts.save(files("an hour's work"));
    drafts.save(files("starter"), "reset");
    await drafts.flush();
    expect((await drafts.history()).copies).toMatchObject([
      { files: files("an hour's work"), why: "reset" },
    ]);
    globalThis.indexedDB = new IDBFactory();
    const elsewhere = page(server, "ada");
    await elsewhere.load();
    await expect
      .poll(() => elsewhere.history())
      .toMatchObject({
        whole: true,
        copies: [{ files: files("an hour's work"), why: "reset" }],
      });
  });

  it("do not attribute this browser's copies to another one", async () => {
    const server = draftServer();
    const writers = [deviceId(), `${deviceId()}~1`, `${newWriter()}~2`, "other.name"];
    const kept = writers.map((device, savedAt) => ({ files: files(device), savedAt, device }));
    server.on("GET /api/drafts/queue/kept", () => ({ body: { kept } }));
    const { copies } = await page(server, "ada").history();
    expect(copies.filter((copy) => "browser" in copy)).toMatchObject([
      { files: files("other.name") },
    ]);
  });

  it("whose session has ended wait on the device, and are saved after signing in again", async () => {
    const server = draftServer();
    let signedIn = false;
    const fetch: typeof server.fetch = async (...args) =>
      signedIn
        ? server.fetch(...args)
        : Response.json({ code: "sign-in-required" }, { status: 401 });
    const drafts = labDrafts({
      progress: browserProgress("ada", { fetch }),
      lab: "queue",
      fetch,
      delays: never,
    });
    open.push(drafts);
    await drafts.load();
    drafts.save(files("a"));
    await drafts.flush();
    expect(drafts.status()).toMatchObject({ state: "device", link: "signed-out" });
    signedIn = true;
    await drafts.comeBack();
    expect(drafts.status().state).toBe("server");
    expect(server.draft?.files).toEqual(files("a"));
  });

  it("of an account are spoken of, but not shown, to a page that is signed out", async () => {
    const server = draftServer();
    const drafts = page(server, "ada");
    await drafts.load();
    drafts.save(files("ada's"));
    await drafts.flush();
    drafts.close();
    const guest = page(server, null);
    expect(await guest.load()).toBeUndefined();
    expect(guest.status()).toMatchObject({ link: "signed-out" });
    expect((await guest.history()).copies).toEqual([]);
  });

  it("say that they are nowhere when the browser refuses storage", async () => {
    vi.stubGlobal("indexedDB", {
      open: () => {
        throw new DOMException("denied", "SecurityError");
      },
    });
    const progress = browserProgress(null);
    const drafts = labDrafts({ progress, lab: "queue", delays: never });
    open.push(drafts);
    expect(await progress.storage()).toBe("memory");
    await drafts.load();
    drafts.save(files("a"));
    await drafts.flush();
    expect(drafts.status()).toMatchObject({ state: "failed", problem: "refused" });
  });

  it("are not written in a loop when an earlier visit left a record in memory", async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const server = draftServer();
    server.draft = { revision: 1, files: files("the account's"), savedAt: 1 };
    const storage = inMemory();
    const draft = { lab: "queue", files: files("offline"), savedAt: 2, base: 1, synced: false };
    await storage.writeDraft("queue", () => ({ draft: { ...draft, lineage: { page: 2 } } }));
    const progress = { ...browserProgress("ada"), opened: Promise.resolve(storage) };
    const drafts = labDrafts({ progress, lab: "queue", fetch: server.fetch });
    open.push(drafts);
    await drafts.load();
    const writes = vi.spyOn(storage, "writeDraft");
    await vi.advanceTimersByTimeAsync(1_000);
    expect(writes).not.toHaveBeenCalled();
  });

  it("that the server will not take stay on the device, and are not sent for ever", async () => {
    const server = draftServer().on("PUT /api/drafts/queue", () => ({
      status: 413,
      body: { code: "too-large" },
    }));
    const drafts = page(server, "ada");
    await drafts.load();
    drafts.save(files("x"));
    await drafts.flush();
    await drafts.flush();
    expect(drafts.status().state).toBe("device");
    expect(server.asked.filter(({ method }) => method === "PUT")).toHaveLength(1);
  });

  it("are compared with the account's only once the student has stopped saving", async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate"] });
    vi.stubGlobal("window", new EventTarget());
    vi.stubGlobal("document", new EventTarget());
    const server = draftServer();
    const drafts = page(server, "ada");
    void drafts.load();
    await vi.advanceTimersByTimeAsync(100);
    const checks = () =>
      server.asked.filter(({ method, path }) => method === "GET" && path === "/api/drafts/queue");
    expect(checks()).toHaveLength(1);
    for (const text of ["a", "b", "c"]) {
      drafts.save(files(text));
      void drafts.flush();
      await vi.advanceTimersByTimeAsync(4_000);
    }
    expect(checks()).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(2_000);
    expect(checks()).toHaveLength(2);
  });
});
