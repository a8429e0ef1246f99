import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, describe, expect, it } from "vitest";
import { wholeLab } from "@/lib/contract/evidence";
import { passesNow, passesOf } from "@/lib/contract/testing";
import type { Report } from "@/lib/contract/report";
import { labDrafts } from "./drafts";
import { browserProgress } from "./progress";
import { labRuns } from "./runs";
import { copyKey } from "./copy-key";
import { draftServer, FakeServer } from "./testing";

const passed: Report = {
  version: 1,
  lab: "queue",
  labVersion: "v1",
  seed: 1,
  verdict: "passed",
  tests: [],
  traceHash: "t",
  virtualMs: 0,
  realMs: 0,
  fuel: 0,
  engine: "test",
};
const run = { report: passed, files: { "queue.ts": "guest" }, before: [] };
const answer = { question: "q1", options: ["b"], correct: true };

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

/** What a guest does before signing up. */
async function guestWorks(server: FakeServer): Promise<void> {
  const progress = browserProgress(null, { fetch: server.fetch });
  const drafts = labDrafts({ progress, lab: "queue", fetch: server.fetch });
  await drafts.load();
  drafts.save({ "queue.ts": "before the reset" });
  drafts.save({ "queue.ts": "guest" }, "reset");
  await drafts.flush();
  drafts.close();
  await progress.markLessonRead("workqueue");
  await progress.answerQuiz("workqueue", answer);
  await labRuns({ progress, lab: "queue", labVersion: "v1" }).keep(
    run,
    passesNow("basics", wholeLab),
  );
}

/** A merge that keeps all it is given. */
function mergingServer() {
  const server = draftServer();
  const got: Record<string, unknown>[] = [];
  server.on<{
    drafts: { files: Record<string, string> }[];
    lessons: unknown[];
    quizAnswers: unknown[];
  }>("POST /api/progress/merge", (body) => {
    got.push(body);
    if (body.drafts[0]) server.draft = { revision: 1, files: body.drafts[0].files, savedAt: 1 };
    return {
      body: {
        drafts: body.drafts.length,
        lessons: body.lessons.length,
        quizAnswers: body.quizAnswers.length,
        bothKept: [],
      },
    };
  });
  return { server, got };
}

describe("a guest's work", () => {
  const ownsGuestWork = async () => true;

  it("joins the account on sign-in, once, and is gone from the guest", async () => {
    const { server, got } = mergingServer();
    await guestWorks(server);
    const account = browserProgress("ada", { fetch: server.fetch, ownsGuestWork });
    expect(await account.mergeGuest()).toEqual({
      drafts: 1,
      lessons: 1,
      quizAnswers: 1,
      bothKept: [],
    });
    const sent = (kind: string) => got.flatMap((body) => body[kind] as unknown[]);
    expect(sent("drafts")).toMatchObject([{ lab: "queue", files: { "queue.ts": "guest" } }]);
    expect(sent("kept")).toMatchObject([
      { files: { "queue.ts": "before the reset" }, why: "reset" },
    ]);
    expect([...(await account.lessonsRead()).keys()]).toEqual(["workqueue"]);
    expect((await account.quizAnswers("workqueue")).get("q1")).toMatchObject(answer);
    expect(
      await labDrafts({ progress: account, lab: "queue", fetch: server.fetch }).load(),
    ).toEqual({ "queue.ts": "guest" });
    const passes = [wholeLab, "basics"].map((stage) => ({ stage, labVersion: "v1" }));
    expect(sent("stages")).toMatchObject(passes);
    expect(
      await labRuns({ progress: account, lab: "queue", labVersion: "v1" }).load(),
    ).toMatchObject({ evidence: passes, last: run });
    expect(
      await labRuns({ progress: browserProgress(null), lab: "queue", labVersion: "v1" }).load(),
    ).toEqual({ evidence: [] });
    const requests = got.length;
    expect(
      await browserProgress("bob", { fetch: server.fetch, ownsGuestWork }).mergeGuest(),
    ).toBeNull();
    expect(got).toHaveLength(requests);
    expect((await browserProgress("bob", { fetch: server.fetch }).lessonsRead()).size).toBe(0);
  });

  it("stays where it is while the server cannot be reached", async () => {
    const { server } = mergingServer();
    await guestWorks(server);
    server.online = false;
    expect(
      await browserProgress("ada", { fetch: server.fetch, ownsGuestWork }).mergeGuest(),
    ).toBeNull();
    expect((await browserProgress(null).lessonsRead()).has("workqueue")).toBe(true);
    server.online = true;
    expect(
      await browserProgress("ada", { fetch: server.fetch, ownsGuestWork }).mergeGuest(),
    ).toMatchObject({
      drafts: 1,
    });
  });

  it("does not go to somebody else who has signed in since the page was opened", async () => {
    const { server } = mergingServer();
    await guestWorks(server);
    // reader.test.ts checks that requests name the page's account.
    server.on("POST /api/progress/merge", () => ({
      status: 401,
      body: { code: "account-changed" },
    }));
    expect(
      await browserProgress("ada", { fetch: server.fetch, ownsGuestWork }).mergeGuest(),
    ).toBeNull();
    expect((await browserProgress(null).lessonsRead()).has("workqueue")).toBe(true);
  });

  it("is not held up by one text that the server refuses; that one stays", async () => {
    const server = new FakeServer();
    server.on<{ drafts: { lab: string }[]; lessons: unknown[] }>(
      "POST /api/progress/merge",
      (body) =>
        body.drafts.some(({ lab }) => lab === "large")
          ? { status: 413, body: { code: "too-large" } }
          : {
              body: {
                drafts: body.drafts.length,
                lessons: body.lessons.length,
                quizAnswers: 0,
                bothKept: [],
              },
            },
    );
    const guest = browserProgress(null, { fetch: server.fetch });
    for (const lab of ["queue", "large"]) {
      const drafts = labDrafts({ progress: guest, lab, fetch: server.fetch });
      await drafts.load();
      drafts.save({ "queue.ts": lab });
      await drafts.flush();
      drafts.close();
    }
    await guest.markLessonRead("workqueue");
    expect(
      await browserProgress("ada", { fetch: server.fetch, ownsGuestWork }).mergeGuest(),
    ).toMatchObject({
      drafts: 1,
      lessons: 1,
    });
    expect(await labDrafts({ progress: browserProgress(null), lab: "large" }).load()).toEqual({
      "queue.ts": "large",
    });
    expect(
      await labDrafts({ progress: browserProgress(null), lab: "queue" }).load(),
    ).toBeUndefined();
  });

  /** Refuses a request that mentions "odd", and all requests once `allowed` have been made. */
  function limitedServer(allowed: number) {
    const server = draftServer();
    const limited: typeof fetch = async (url, init) => {
      if (String(url).endsWith("/merge") && allowed-- <= 0)
        return Response.json({}, { status: 429 });
      const isOdd = typeof init?.body === "string" && init.body.includes("odd");
      return isOdd ? Response.json({}, { status: 400 }) : server.fetch(url, init);
    };
    return { server, account: browserProgress("ada", { fetch: limited, ownsGuestWork }) };
  }
  async function guestWith(source: string, lessons: readonly string[], versions = 0) {
    const guest = await browserProgress(null).opened;
    const text = (source: string) => ({ lab: "queue", files: { "q.ts": source }, synced: false });
    await guest.writeDraft("queue", () => ({
      draft: { ...text(source), savedAt: 1_000, base: 0, lineage: { page: 1 } },
      copies: Array.from({ length: versions }, (_, savedAt) => ({
        ...text(`version ${savedAt}`),
        id: copyKey("queue", savedAt),
        why: "reset" as const,
        savedAt,
      })),
    }));
    for (const lesson of lessons)
      await guest.update("lessons", lesson, () => ({ lesson, readAt: 1, synced: false }));
    return guest;
  }

  it("does not use up the account's requests on one odd record among many", async () => {
    const lessons = Array.from({ length: 130 }, (_, i) => (i === 70 ? "odd" : `lesson-${i}`));
    const guest = await guestWith("mine", lessons);
    const { server, account } = limitedServer(120);
    expect((await account.lessonsRead()).size).toBe(129);
    expect(server.draft?.files).toEqual({ "q.ts": "mine" });
    expect(await guest.all("lessons")).toMatchObject([{ lesson: "odd" }]);
  });

  it("sends the code before its history, and continues where it was interrupted", async () => {
    const guest = await guestWith("mine", [], 25);
    const { server, account } = limitedServer(2);
    await account.opened;
    expect(server.draft?.files).toEqual({ "q.ts": "mine" });
    expect(await guest.all("kept")).toHaveLength(15);
    await limitedServer(2).account.opened;
    expect(await guest.all("kept")).toEqual([]);
  });

  it("opens in the account's editor even if it is too large to save there", async () => {
    const large = "x".repeat(200_001);
    await guestWith(large, []);
    const { server, account } = limitedServer(120);
    server.on("PUT /api/drafts/queue", () => ({ status: 413, body: {} }));
    const drafts = labDrafts({ progress: account, lab: "queue", fetch: server.fetch });
    expect((await drafts.load())?.["q.ts"]?.length).toBe(large.length);
    await drafts.flush();
    expect(drafts.status().link).toBe("refused");
    drafts.close();
  });
});

describe("lessons and answers of an account", () => {
  it("are kept offline and sent later; what other devices did comes back", async () => {
    const { server, got } = mergingServer();
    server.online = false;
    const progress = browserProgress("ada", { fetch: server.fetch });
    await progress.markLessonRead("workqueue");
    await progress.recordEvidence("queue", passesNow("basics"));
    expect(await progress.sync()).toBeUndefined();
    server.online = true;
    server.on("GET /api/progress", () => ({
      body: {
        lessons: [{ lesson: "informers", readAt: 5 }],
        quizAnswers: [{ lesson: "informers", ...answer, answeredAt: 6 }],
        evidence: passesOf({ stages: ["queue/later"] }),
      },
    }));
    expect(await progress.sync()).toBeDefined();
    expect(got.flatMap((body) => body["lessons"] as unknown[])).toMatchObject([
      { lesson: "workqueue" },
    ]);
    expect(got.flatMap((body) => body["stages"] as unknown[])).toMatchObject([{ stage: "basics" }]);
    expect([...(await progress.lessonsRead()).keys()].sort()).toEqual(["informers", "workqueue"]);
    expect((await progress.loadEvidence()).queue?.map(({ stage }) => stage).sort()).toEqual([
      "basics",
      "later",
    ]);
    await progress.recordEvidence("queue", passesNow("basics", "later"));
    expect((await progress.quizAnswers("informers")).get("q1")).toMatchObject({ options: ["b"] });
    await progress.sync();
    expect(got).toHaveLength(2);
  });
});
