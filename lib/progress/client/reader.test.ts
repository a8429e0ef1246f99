import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { passesNow, passesOf } from "@/lib/contract/testing";
import { FakeServer } from "./testing";

const browser = { cookie: "", kept: new Map<string, string>() };
const ada = { id: "ada", name: "Ada" };

/** A page that has just been opened in this browser. */
async function page() {
  vi.resetModules();
  const reader = await import("./reader");
  return { ...reader, ...(await import("./reader-records")) };
}

function account(name = ada, passes: string[] = []): FakeServer {
  const server = new FakeServer()
    .on("GET /api/progress", () => ({
      body: {
        viewer: name,
        lessons: [{ lesson: "raft", readAt: 1 }],
        quizAnswers: [],
        evidence: passesOf({ stages: ["queue/basics"], verified: passes }),
      },
    }))
    .on("POST /api/progress/merge", () => ({
      body: { drafts: 0, lessons: 0, quizAnswers: 0, bothKept: [] },
    }));
  vi.stubGlobal("fetch", server.fetch);
  return server;
}

const questions = (server: FakeServer) =>
  server.asked.filter(({ path }) => path === "/api/progress").length;

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  browser.cookie = "";
  browser.kept.clear();
  vi.stubGlobal("document", {
    get cookie() {
      return browser.cookie;
    },
  });
  vi.stubGlobal("localStorage", {
    get length() {
      return browser.kept.size;
    },
    key: (index: number) => [...browser.kept.keys()][index] ?? null,
    getItem: (key: string) => browser.kept.get(key) ?? null,
    setItem: (key: string, value: string) => void browser.kept.set(key, value),
  });
  vi.stubGlobal("window", new EventTarget());
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("a guest's first visit asks nobody and opens nothing", async () => {
  const server = account();
  const { currentReader, knownProgress } = await page();
  expect(currentReader()).toMatchObject({ viewer: null, lessons: [] });
  expect(await knownProgress()).toBeNull();
  expect(server.asked).toEqual([]);
});

test("what a guest has done is known at once on the next page", async () => {
  const server = account();
  const first = await page();
  const progress = await first.readerProgress();
  await progress.markLessonRead("workqueue");
  const evidence = { queue: passesNow("basics") };
  await progress.recordEvidence("queue", evidence.queue);
  await expect.poll(() => first.currentReader().evidence).toEqual(evidence);
  expect((await page()).currentReader()).toMatchObject({
    viewer: null,
    lessons: ["workqueue"],
    evidence,
  });
  expect(server.asked).toEqual([]);
});

test("the steps that were finished last are known, newest first", async () => {
  vi.useFakeTimers({ toFake: ["Date"], now: 1000 });
  const { readerProgress, currentReader } = await page();
  const progress = await readerProgress();
  await progress.recordEvidence("queue", passesNow("one", "two"));
  vi.setSystemTime(2000);
  await progress.markLessonRead("raft");
  vi.setSystemTime(3000);
  await progress.recordEvidence("cluster", passesNow("drain"));
  await expect
    .poll(currentReader)
    .toMatchObject({ recent: ["mission:drain", "lesson:raft", "lab:queue"], doneAt: 3000 });
});

test("an account is asked once a minute at most, and known at once on the next page", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  const server = account(ada, ["queue"]);
  browser.cookie = "theme=dark; reader=one.ada";
  const first = await page();
  const heard = vi.fn();
  first.watchReader(heard);
  expect(first.currentReader().viewer).toBeUndefined();
  expect((await first.knownProgress())?.owner).toBe("ada");
  const known = {
    viewer: ada,
    lessons: ["raft"],
    evidence: passesOf({ stages: ["queue/basics"], verified: ["queue"] }),
  };
  expect(first.currentReader()).toMatchObject(known);
  expect(heard).toHaveBeenCalled();

  const second = await page();
  expect(second.currentReader()).toMatchObject(known);
  expect((await second.knownProgress())?.owner).toBe("ada");
  expect(questions(server)).toBe(1);
  vi.advanceTimersByTime(61_000);
  await Promise.all([second.knownProgress(), second.knownProgress()]);
  expect(questions(server)).toBe(2);
});

test("somebody else's session is never taken for the last one's", async () => {
  account();
  browser.cookie = "reader=one.ada";
  await (await page()).readerProgress();
  const bob = { id: "bob", name: "Bob" };
  account(bob);
  browser.cookie = "reader=two.bob";
  const next = await page();
  expect(next.currentReader()).toMatchObject({ viewer: undefined, lessons: [] });
  expect((await next.openRecords()).owner).toBe("bob");
  browser.cookie = "";
  expect((await page()).currentReader()).toMatchObject({ viewer: null, lessons: [] });
});

test.each(["", "reader=two.bob"])(
  "a page stays with its account when the cookie becomes %j",
  async (cookie) => {
    const named: (string | null)[] = [];
    account().on("POST /api/progress/merge", (_, headers) => {
      named.push(headers.get("x-reconcile-account"));
      return { status: 401, body: {} };
    });
    browser.cookie = "reader=one.ada";
    const old = await page();
    await old.readerProgress();
    browser.cookie = cookie;
    const records = await old.openRecords();
    await records.markLessonRead("etcd");
    await records.push();
    expect([records.owner, ...new Set(named)]).toEqual(["ada", "ada"]);
    expect((await page()).currentReader().lessons).toEqual([]);
  },
);

test("a session that the server has ended is a guest's", async () => {
  vi.stubGlobal(
    "fetch",
    new FakeServer().on("GET /api/progress", () => ({
      status: 401,
      body: { code: "sign-in-required" },
    })).fetch,
  );
  browser.cookie = "reader=old.ada";
  const { openRecords, currentReader } = await page();
  expect((await openRecords()).owner).toBeNull();
  expect(currentReader().viewer).toBeNull();
});

test.each(["reader=one.ada", ""])(
  "any refusal hides the account, with the cookie %j",
  async (cookie) => {
    account().on("GET /api/other", () => ({ status: 401, body: { code: "sign-in-required" } }));
    browser.cookie = "reader=one.ada";
    await (await page()).readerProgress();
    browser.cookie = cookie;

    await (await import("./http")).getJson("/api/other");

    expect((await import("./page-owner")).hasAccountChanged()).toBe(true);
    expect((await page()).currentReader()).toMatchObject({ viewer: null, lessons: [] });
  },
);

test("without an answer this browser's account stays who it was, and a new session is its own account's", async () => {
  const server = account();
  browser.cookie = "reader=one.ada";
  await (await page()).readerProgress();
  server.online = false;
  const again = await page();
  again.noteReader({ askedAt: 0 });
  expect((await again.readerProgress()).owner).toBe("ada");
  browser.cookie = "reader=two.bob";
  const unknown = await page();
  expect((await unknown.readerProgress()).owner).toBe("bob");
  expect(unknown.currentReader().viewer).toBeUndefined();
});

test("a page that comes back, or hears of another tab's sign-out, looks again", async () => {
  account();
  browser.cookie = "reader=one.ada";
  const { readerProgress, currentReader, watchReader } = await page();
  await readerProgress();
  const heard = vi.fn();
  const stop = watchReader(heard);
  browser.cookie = "";
  window.dispatchEvent(Object.assign(new Event("pageshow"), { persisted: true }));
  expect(heard).toHaveBeenCalledOnce();
  expect(currentReader().viewer).toBeNull();
  stop();
  window.dispatchEvent(Object.assign(new Event("pageshow"), { persisted: true }));
  expect(heard).toHaveBeenCalledOnce();
});
