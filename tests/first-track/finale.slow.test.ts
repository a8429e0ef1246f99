import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { componentsOutline } from "@/cluster/finale/components/outline";
import type { Chapter } from "@/cluster/finale/protocol";
import { finishedFiles } from "@/lib/contract/partial-solution";
import { root } from "@/scripts/shared/built-labs";
import {
  change,
  decisionsOf,
  expectComplete,
  explanationsOf,
  minorityCommit,
  onTrack,
  openFinale,
  play,
  stopsOf,
  textOf,
} from "./play-finale";
import { centralLabs } from "./track";

it("runs the files of a student who has done only the track's stages", async () => {
  const chapters = await play(onTrack, "etcd etcd-1", "watch apiserver", "reconcile");
  expectComplete(chapters, onTrack);
  expect(chapters[0]!.stops.map(({ part }) => part)).toEqual([
    ...["admission", "raft", "informer", "workqueue", "admission", "scheduler"],
    undefined,
  ]);
  // Each file that makes a part count as the student's is theirs, and has decided something.
  const deciding = decisionsOf(chapters).filter(({ line }) => line !== undefined);
  const listed = componentsOutline.parts.flatMap(({ files }) =>
    Object.entries(files).flatMap(([lab, names]) => names.map((file) => `${lab}/${file}`)),
  );
  expect(new Set(deciding.map(({ lab, file }) => `${lab}/${file}`))).toEqual(new Set(listed));
  const [applied, leader, watch, reconcile] = chapters.map((chapter) => textOf([chapter]));
  expect(applied).toMatch(/for 300 seconds[^]*Rejected `n1`.*Insufficient cpu[^]*Chose `n2`/);
  expect(leader).toMatch(/became the leader of term [2-9][^]*It is on 2 of 3 members/);
  expect(applied).toMatch(/Added a toleration to `web-\*`[^]*a taint score[^]*a weighted total/);
  expect(chapters[0]!.stops.at(-2)!.places.n2).toMatchObject({ note: { en: "chosen" } });
  expect(leader).toMatch(/up to date[^]*`etcd-1` accepted the write of `proof`/);
  expect(watch).toMatch(/Made a Reflector wait[^]*0 pods in `default`[^]*`onDelete`/);
  expect(reconcile).toMatch(/wait of 5 ms[^]*wait of 10 ms[^]*succeeded after/);
  expect(stopsOf(chapters).at(-1)!.transcript).toContain("Hello from web-");
});

it("runs whole labs, in their alternative solutions where they have one, with the faults in another order", async () => {
  const whole = centralLabs.map(({ id, manifest, sources }) => {
    const folder = path.join(root, "labs", id);
    const hasAlternative = readdirSync(folder).includes("alternative");
    const read = (file: string) =>
      hasAlternative
        ? readFileSync(path.join(folder, "alternative", file), "utf8")
        : sources.solution[file];
    const stages = manifest.groups.map((stage) => stage.id);
    const files = finishedFiles(manifest, stages).map((file) => [file, read(file)]);
    return [id, Object.fromEntries(files)];
  });
  const work = Object.fromEntries(whole);
  expectComplete(
    await play(
      work,
      "reconcile",
      "watch network",
      "watch apiserver",
      "etcd followers",
      "etcd etcd-1",
    ),
    work,
  );
});

it("credits the student with only their files, in a mix with references", async () => {
  const work = {
    "raft-election": onTrack["raft-election"]!,
    scheduler: { "fit.ts": onTrack.scheduler!["fit.ts"]! },
  };
  const chapters = await play(work);
  expectComplete(chapters, work);
  const own = decisionsOf(chapters).filter(({ line }) => line !== undefined);
  expect(own.map(({ file }) => file)).toEqual(["raft.ts", "fit.ts"]);
});

it("shows a decision that the student has changed", async () => {
  const { work: impatient } = change(
    "admission-chain",
    "default_toleration_seconds.ts",
    /Seconds: 300/,
    "Seconds: 45",
  );
  const lowest = `export function selectHost(scores: { name: string; totalScore: number }[]) {
    return scores.toSorted((a, b) => a.totalScore - b.totalScore)[0]!.name;
  }`;
  const chapters = await play({ ...impatient, scheduler: { "select_host.ts": lowest } });
  expect(textOf(chapters)).toMatch(/for 45 seconds[^]*chose the node `n3`[^]*Chose `n3`/);
  expect(explanationsOf(chapters)).not.toMatch(/300 seconds|the highest total wins/);
  expect(explanationsOf(chapters)).toContain("only once a majority");
  const { places } = stopsOf(chapters).at(-1)!;
  expect([places.n2!.items, places.n3!.items]).toMatchObject([undefined, [{ label: "Ready" }]]);
});

describe("names the part and the line", () => {
  const throws = '$& throw new TypeError("oops");';

  it.each([
    ["as it loads", "informer", "backoff.ts", /export class/, 'throw new TypeError("oops"); $&'],
    ["and crashes its process", "raft-log", "commit.ts", /function maybeCommit.*\{/, throws],
    ["into a caller that catches it", "scheduler", "fit.ts", / filter\(.*\{/, throws],
    [
      "after an await",
      "admission-chain",
      "admission_chain.ts",
      /async validate.*\{/,
      `${throws.replace("$&", "$& await 0;")}`,
    ],
  ])("of code that throws %s", async (_, lab, file, from, to) => {
    const { work, at } = change(lab, file, from, to);
    const [chapter] = await play(work);
    expect(chapter!.problem).toEqual({ kind: "threw", at, message: "TypeError: oops" });
  });

  it("of code that throws only during a fault", async () => {
    const { work, at } = change(
      "informer",
      "delta_fifo.ts",
      / replace\(.*\{/,
      '$& if (this.hasSynced()) throw new Error("again");',
    );
    const chapters = await play(work, "watch apiserver");
    expect(chapters.map(({ problem }) => problem)).toMatchObject([
      undefined,
      { kind: "threw", at },
    ]);
  });

  it.each([
    ["that hides its error", "$& for (;;) { try {\n for (const n of [1, 2]) n; } catch {} }"],
    ["that awaits", "$& while (true) await 0;"],
  ])("of an endless loop %s", async (_, loop) => {
    const { work, at } = change("workqueue", "queue.ts", /async get\(.*\{/, loop);
    const [chapter] = await play(work);
    expect(chapter!.problem).toEqual({ kind: "looped", at });
  });

  it("of a promise that never settles, while other parts wait for it", async () => {
    const { work } = change(
      "informer",
      "reflector.ts",
      /async run\(.*\{/,
      "$& await new Promise(() => {});",
    );
    const [chapter] = await play({ ...onTrack, ...work });
    expect(chapter!.problem).toEqual({
      kind: "waiting",
      at: { lab: "informer", file: "reflector.ts" },
    });
  });

  it("of an exception in given code, at the student's line that called it", async () => {
    // The given `send` reads the property that this line removes.
    const mistake = '$& this.capabilities = undefined; this.send("etcd-1", {});';
    const { work, at } = change("raft-election", "raft.ts", /this\.role = "candidate";/, mistake);
    const [chapter] = await play(work);
    expect(chapter!.problem).toMatchObject({ kind: "threw", at });
  });
});

describe("claims no deed that did not happen", () => {
  const deedsOf = ({ stops }: Chapter) =>
    stops.flatMap(({ part, title }) => (part ? title.en : []));

  it("of a queue that drops a failed key", async () => {
    const retry = /this\.addAfter\(item, (.*)\);/;
    const { work } = change("workqueue", "rate_limiting.ts", retry, "$1;");
    const [, chapter] = await play(work, "reconcile");
    expect(deedsOf(chapter!)).toEqual([]);
    expect(chapter!.stops.at(-1)!.title.en).toBe("No retry created the pod");
    expect(chapter!.problem).toBeDefined();
    expect(chapter!.outcome?.answer).toBe("few");
  });

  it.each([
    ["hangs", "await new Promise(() => {});", "waiting"],
    ["throws", "this.#backoff.step = null!;", "threw"],
  ])("of a Reflector that %s when its watch breaks", async (_, failure, kind) => {
    const { work } = change("informer", "reflector.ts", / cancel\(\);/, failure);
    const [applied, chapter] = await play(work, "watch apiserver");
    expect(applied!.problem).toBeUndefined();
    expect(deedsOf(chapter!)).toEqual([]);
    expect(chapter!.problem).toMatchObject({ kind, at: { file: "reflector.ts" } });
  });
});

it("names the part whose wrong result stops the run, after the stops that did happen", async () => {
  const refusal = '$& return { code: "Unschedulable", reasons: ["no"] };';
  const { work } = change("scheduler", "fit.ts", / filter\(.*\{/, refusal);
  const [chapter] = await play({ workqueue: onTrack.workqueue!, ...work });
  expect(chapter!.problem).toEqual({ kind: "wrong", lab: "scheduler" });
  expect(textOf([chapter!])).toMatch(/added 2 tolerations[^]*The pod got no node[^]*Rejected `n2`/);
});

describe("judges a prediction by the run", () => {
  const silentTimer = `export class ElectionTimer {
    #isFirst = true;
    constructor(readonly timers: { set(name: string, ms: number): void; cancel(name: string): void }) {}
    reset() { if (this.#isFirst) this.timers.set("election", 1000); else this.stop(); this.#isFirst = false; }
    stop() { this.timers.cancel("election"); }
  }`;
  const ignoresDeletions = `export function processDeltas(handler: any, store: any, deltas: any[]) {
    for (const { type, object } of deltas) {
      if (type === "Deleted") continue;
      const old = store.get(object);
      store.update(object);
      old ? handler.onUpdate(old, object) : handler.onAdd(object, false);
    }
  }`;
  const constantWait = `${onTrack.workqueue!["rate_limiters.ts"]}
    ItemExponentialFailureRateLimiter.prototype.when = () => 20;`;
  const answersOf = (chapters: Chapter[]) =>
    chapters.slice(1).map(({ outcome }) => outcome?.answer);

  it("for each victim, also when a fault is repeated", async () => {
    const etcd = ["etcd etcd-2", "etcd followers", "etcd etcd-1"];
    const chapters = await play({}, ...etcd, "watch network", "watch apiserver", "reconcile");
    expectComplete(chapters, {});
    expect(answersOf(chapters)).toEqual(["same", "blocked", "new", "event", "list", "some"]);
    expect(textOf([chapters[2]!])).toMatch(/Did not commit.*`proof-2`[^]*Committed.*`proof-2`/);
    const leaders = [chapters[0]!, chapters[3]!].map(({ questions }) =>
      questions!.etcd!.victims.find(({ label }) => label.en.includes("the leader")),
    );
    expect(leaders.map((victim) => victim?.id)).toEqual(["etcd-1", expect.stringMatching(/[23]/)]);
  });

  it.each([
    ["etcd followers", "raft-log", "commit.ts", minorityCommit, "same"],
    ["etcd etcd-1", "raft-election", "election_timer.ts", silentTimer, "blocked"],
    ["watch apiserver", "informer", "process_deltas.ts", ignoresDeletions, "never"],
    ["reconcile", "workqueue", "rate_limiters.ts", constantWait, "many"],
  ])("in which %s meets a broken %s", async (fault, lab, file, text, answer) => {
    expect(answersOf(await play({ [lab]: { [file]: text } }, fault))).toEqual([answer]);
  });

  it("and not at all if the student's code throws first", async () => {
    const { work } = change(
      "raft-election",
      "handlers.ts",
      /function handleRequestVote\(.*\{/,
      '$& if (raft.hardState.currentTerm > 1) throw new Error("no");',
    );
    const [, chapter] = await play(work, "etcd etcd-1");
    expect(chapter).toMatchObject({ problem: { kind: "threw" }, outcome: undefined });
  });
});

it("shows the console's output at the stop that follows it, and once if the run is repeated", async () => {
  const logs =
    '$& console.log("no room"); console.log("no room"); return { code: "Unschedulable", reasons: [] };';
  const { work, at } = change("scheduler", "fit.ts", / filter\(.*\{/, logs);
  const finale = openFinale(work);
  const spy = vi.spyOn(console, "log").mockImplementation((text) => finale.noteLine(text));
  onTestFinished(() => spy.mockRestore());
  const stops = stopsOf(await play(finale));
  const line = { text: "no room", process: "scheduler", at, count: 6 };
  expect(stops.flatMap((stop) => stop.console ?? [])).toEqual([{ lines: [line], omitted: 0 }]);
  expect(stops.at(-1)!.console).toBeDefined();
});
