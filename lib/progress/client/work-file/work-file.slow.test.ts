import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, describe, expect, it } from "vitest";
import { browserProgress, type OwnedProgress } from "../progress";
import { draftServer, savedAttempt } from "../testing";
import { versionsPerLab } from "./code";
import { collectWork } from "./collect";
import { composeWorkFile, maxFileBytes, readWork, type Work } from "./format";
import { mergeWork } from "./merge";

const nothing: Work = {
  drafts: [],
  history: [],
  lessons: [],
  quizAnswers: [],
  stages: [],
  passes: [],
  clusterFiles: [],
};
const code = (text: string, savedAt: number) => ({
  lab: "queue",
  files: { "q.ts": text },
  savedAt,
});
const work: Work = {
  drafts: [{ ...code("// 队列", 200), starter: { "q.ts": "start" } }],
  history: [{ ...code("before the reset", 100), why: "reset" }],
  lessons: [{ lesson: "raft", readAt: 5 }],
  quizAnswers: [{ lesson: "raft", question: "q1", options: ["a"], correct: true, answeredAt: 6 }],
  stages: [{ lab: "queue", stage: "basics", doneAt: 7 }],
  passes: [{ lab: "queue", labVersion: "v1", passedAt: 8 }],
  clusterFiles: [["notes.yaml", "mine"]],
  items: [
    ["exercise/primer.quorum", "answer"],
    ["hints/queue", "1,2"],
  ],
  attempts: [savedAttempt()],
  reviews: [{ item: "raft/q1", answers: [{ at: 9e12, result: "wrong" }] }],
};
const text = composeWorkFile(work).text;
const changed = (changes: object) =>
  new Blob([JSON.stringify({ ...JSON.parse(text), ...changes })]);
const collected = (progress: OwnedProgress, fetcher?: typeof fetch): Promise<Work> =>
  collectWork(progress, fetcher);
const sources = (list: Work["drafts"]) => list.map(({ files }) => files["q.ts"]);

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

describe("reading", () => {
  it.each([
    ["as it was written", Buffer.from(text)],
    ["with a byte order mark", Buffer.from(`\ufeff${text}`)],
  ])("accepts the file %s", async (_, bytes) => {
    expect(await readWork(new Blob([bytes]))).toEqual(work);
  });

  it.each(["lesson-note/etcd", "lessonNote/etcd", "file/\nname"])(
    "accepts an item with the key %j, as an account does",
    async (key) => {
      const items = [[key, "mine"]];
      expect(await readWork(changed({ items }))).toEqual({ ...work, items });
    },
  );

  it.each([
    ["too-large", "", { size: maxFileBytes + 1 } as Blob],
    ["unreadable", "", new Blob([])],
    ["unreadable", "", new Blob([text.slice(0, -20)])],
    ["not-utf8", "", new Blob([Buffer.from(`\ufeff${text}`, "utf16le")])],
    ["not-utf8", "", new Blob([Buffer.from(text.replace("队列", "é"), "latin1")])],
    ["other-format", "", new Blob(["null"])],
    ["other-format", "", changed({ format: "reconcile-backup" })],
    ["damaged", "exportedAt", changed({ format: "reconcile-export-1" })],
    ["damaged", "items.0", changed({ items: [["attempt/outage\nfirst", "{}"]] })],
    ["newer-version", "", changed({ version: 2 })],
    [
      "damaged",
      "attempts.0.recording",
      changed({ attempts: [{ ...savedAttempt(), recording: 1 }] }),
    ],
    ["damaged", "reviews.0.answers.0.at", changed({ reviews: [{ item: "a", answers: [{}] }] })],
    ["damaged", "items.0", changed({ items: [["practice/s", '{"id":"s"}']] })],
    ["damaged", "stages", changed({ stages: undefined })],
    ["damaged", "drafts.0.lab", changed({ drafts: [{ ...code("", 1), lab: "a\nb" }] })],
    ["damaged", "drafts.0.files.a", changed({ drafts: [{ ...code("", 1), files: { a: 1 } }] })],
  ])("refuses a file that is %s %s", async (problem, where, file) => {
    await expect(readWork(file)).rejects.toMatchObject({ problem, where });
  });

  it("accepts a file from before attempts were kept", async () => {
    expect((await readWork(changed({ attempts: undefined }))).drafts).toEqual(work.drafts);
  });

  it("accepts a file from before reviews, and fields that only a later release knows", async () => {
    const file = changed({ reviews: undefined, later: [1] });
    expect(await readWork(file)).toEqual({ ...work, reviews: undefined });
  });

  it("does not believe a time in the future", async () => {
    const { drafts } = await readWork(changed({ drafts: [code("", 9e12)] }));
    expect(drafts[0]?.savedAt).toBeLessThanOrEqual(Date.now());
  });

  const limit = 10_000;

  it("can read what was written, and keeps the attempts, however large the history is", async () => {
    const large = { ...code("x".repeat(limit * 0.6), 1), why: "edit" } as const;
    const account = { submissions: ["x".repeat(limit / 2)] };
    const file = composeWorkFile({ ...work, history: [large, large, large], account }, limit);
    expect(Buffer.byteLength(file.text)).toBeLessThanOrEqual(limit);
    expect(file).toMatchObject({ omittedLabs: [], omitsMore: true });
    const read = await readWork(new Blob([file.text]));
    expect(read).toEqual({ ...work, history: [large] });
  });

  it("can read the rest of what was written if one draft and its version exceed the limit", async () => {
    const huge = { ...code("x".repeat(limit), 1), lab: "huge" };
    const history = [{ ...huge, why: "reset" } as const, ...work.history];
    const file = composeWorkFile({ ...work, drafts: [huge, ...work.drafts], history }, limit);
    expect(file.omittedLabs).toEqual(["huge"]);
    expect(await readWork(new Blob([file.text]))).toEqual(work);
  });
});

describe("a guest", () => {
  it("gets all of a file's work, once, however often it is loaded", async () => {
    const progress = browserProgress(null);
    for (let i = 0; i < 2; i++)
      expect(await mergeWork(progress, work)).toEqual({ bothKept: [], refused: [] });
    expect(await collected(progress)).toEqual(work);
    expect(await (await progress.opened).copies("queue")).toHaveLength(1);
  });

  it.each([
    [50, ["// 队列"], ["before the reset", "mine"]],
    [300, ["mine"], ["// 队列", "before the reset"]],
  ])(
    "keeps their own code from time %i, and the newer is the draft",
    async (at, drafts, history) => {
      const progress = browserProgress(null);
      const lessons = [{ lesson: "etcd", readAt: 1 }];
      await mergeWork(progress, { ...nothing, drafts: [code("mine", at)], lessons });
      expect((await mergeWork(progress, work)).bothKept).toEqual(["queue"]);
      expect((await mergeWork(progress, work)).bothKept).toEqual([]);
      const after = await collected(progress);
      expect([sources(after.drafts), sources(after.history)]).toEqual([drafts, history]);
      expect(after.lessons).toEqual([...lessons, ...work.lessons]);
    },
  );

  it.each([
    [5, "a"],
    [7, "mine"],
  ])("has their own answer from time %i, and the newer answer stays", async (answeredAt, kept) => {
    const progress = browserProgress(null);
    const quizAnswers = work.quizAnswers.map((each) => ({
      ...each,
      options: ["mine"],
      answeredAt,
    }));
    await mergeWork(progress, { ...nothing, quizAnswers });
    await mergeWork(progress, work);
    expect((await collected(progress)).quizAnswers).toMatchObject([{ options: [kept] }]);
  });

  it("saves snapshots before the newest versions from typing", async () => {
    const progress = browserProgress(null);
    const typed = Array.from({ length: 60 }, (_, i) => ({
      ...code(`v${i}`, 101 + i),
      why: "edit" as const,
    }));
    await mergeWork(progress, { ...work, history: [...work.history, ...typed] });
    const history = sources((await collected(progress)).history);
    expect(history).toHaveLength(versionsPerLab);
    expect(history.slice(0, 2)).toEqual(["before the reset", "v59"]);
  });
});

describe("an account", () => {
  function signedIn() {
    const server = draftServer();
    return { server, progress: browserProgress("ada", { fetch: server.fetch }) };
  }

  it("keeps both sides' code, and is sent a pass only as a browser's evidence", async () => {
    const { server, progress } = signedIn();
    server.draft = { revision: 1, files: { "q.ts": "in the account" }, savedAt: 150 };
    await mergeWork(progress, work, server.fetch);
    expect(server.draft.files).toEqual(work.drafts[0]?.files);
    expect(JSON.stringify(server.asked)).not.toMatch(/passe/);
    const after = await collected(progress, server.fetch);
    expect(sources(after.history)).toEqual(["in the account", "before the reset"]);
    expect(after).toMatchObject({ stages: work.stages, passes: work.passes });
  });

  it("saves code that this browser has never seen", async () => {
    const { server, progress } = signedIn();
    server.draft = { revision: 1, files: { "q.ts": "from a laptop" }, savedAt: 150 };
    expect(sources((await collected(progress, server.fetch)).drafts)).toEqual(["from a laptop"]);
  });

  it("names the labs that it refuses", async () => {
    const { server, progress } = signedIn();
    server.on<{ drafts: unknown[] }>("POST /api/progress/merge", ({ drafts }) => ({
      status: drafts.length > 0 ? 413 : 200,
      body: { drafts: 0, lessons: 0, quizAnswers: 0, bothKept: [] },
    }));
    expect((await mergeWork(progress, work, server.fetch)).refused).toEqual(["queue"]);
  });

  it("names a lab whose code is too large even if the file has nothing else", async () => {
    const { server, progress } = signedIn();
    const large = code("队".repeat(70_000), 1);
    const merged = await mergeWork(progress, { ...nothing, drafts: [large] }, server.fetch);
    expect([merged, server.asked]).toEqual([{ bothKept: [], refused: ["queue"] }, []]);
    expect((await (await progress.opened).get("drafts", "queue"))?.files).toEqual(large.files);
  });

  it("counts the earlier versions that are too large, and takes the rest", async () => {
    const { server, progress } = signedIn();
    const history = [{ ...code("x".repeat(200_001), 1), why: "reset" } as const, ...work.history];
    const merged = await mergeWork(progress, { ...work, history }, server.fetch);
    expect(merged).toEqual({ bothKept: [], refused: [], othersRefused: 1 });
    expect([server.draft?.files, server.account.copies.size]).toEqual([work.drafts[0]?.files, 1]);
  });

  it("reports that it is out of reach, and writes no incomplete file", async () => {
    const { server, progress } = signedIn();
    server.online = false;
    const unreachable = { problem: "account-unreachable" };
    await expect(mergeWork(progress, work, server.fetch)).rejects.toMatchObject(unreachable);
    await expect(collected(progress, server.fetch)).rejects.toMatchObject(unreachable);
  });
});
