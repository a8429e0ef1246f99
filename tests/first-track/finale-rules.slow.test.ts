/** The finale marks a decision that breaks a rule. finale.slow.test.ts shows that correct code gets no mark. */
import { expect, it } from "vitest";
import type { SourceFiles } from "@/lib/contract/report";
import { decisionsOf, minorityCommit, play, stopsOf } from "./play-finale";
import { centralLabs } from "./track";

/** The name of a mutant, or a file with a text of the reference and its replacement. */
type Mistake = string | readonly [file: string, from: string, to: string];

function listChangedFiles(lab: string, mistake: Mistake): SourceFiles {
  const { solution, mutants } = centralLabs.find(({ id }) => id === lab)!.sources;
  if (typeof mistake !== "string") {
    const [file, from, to] = mistake;
    expect(solution[file]).toContain(from);
    return { [file]: solution[file]!.replace(from, to) };
  }
  const { files } = mutants.find(({ name }) => name === mistake)!;
  return Object.fromEntries(
    Object.entries(files).filter(([file, text]) => text !== solution[file]),
  );
}

const leaderStops = ["etcd etcd-1"];
const relists = ["watch apiserver"];
const fails = ["reconcile"];

const cases: [lab: string, rule: string, mistake: Mistake, faults?: string[]][] = [
  ["admission-chain", "All changes come before any validation", "validates-on-the-way"],
  [
    "admission-chain",
    "must wait for each plugin",
    ["admission_chain.ts", "await plugin.admit", "void plugin.admit"],
  ],
  [
    "admission-chain",
    "missed its turn",
    ["admission_chain.ts", "await plugin.validate?.(attributes);", "break;"],
  ],
  [
    "admission-chain",
    "300 seconds",
    ["default_toleration_seconds.ts", "Seconds: 300", "Seconds: 300_000"],
  ],
  [
    "admission-chain",
    "it gets one for each",
    ["default_toleration_seconds.ts", "[notReady, unreachable]", "[notReady]"],
  ],
  ["raft-election", "won with 2 of 3 votes", ["raft.ts", 'this.votes.result() === "won"', "true"]],
  ["raft-election", "only after 1000 ms without a heartbeat", "heartbeat-ignored"],
  [
    "raft-election",
    "needs a new term",
    ["raft.ts", "this.hardState.currentTerm + 1", "Math.max(1, this.hardState.currentTerm)"],
    leaderStops,
  ],
  ["raft-election", "written to the disk and synced", "never-synced"],
  ["raft-election", "at least as up to date", "log-must-be-newer"],
  ["raft-log", "must sync its log", "acknowledges-before-sync"],
  [
    "raft-log",
    "confirms only entries",
    [
      "follower.ts",
      "log.maybeAppend({ index: prevLogIndex, term: prevLogTerm }, entries)",
      "prevLogIndex + entries.length",
    ],
  ],
  [
    "raft-log",
    "known to be on a majority",
    ["follower.ts", "Math.min(leaderCommit, matchIndex)", "matchIndex"],
  ],
  [
    "raft-log",
    "needs 2 of 3 members",
    [
      "leader.ts",
      "server.progress.get(server.name)?.maybeUpdate(index);",
      "for (const one of server.progress.values()) one.matchIndex = index;",
    ],
  ],
  ["informer", "in the cache before the handler", "handlers-first"],
  [
    "informer",
    "must hear of every change",
    ["process_deltas.ts", "void handler.onDelete(delta.object);", ""],
    relists,
  ],
  ["informer", "resume from the last version", "watch-from-newest", relists],
  [
    "informer",
    "Only a new list",
    ["reflector.ts", "if (!isTooManyRequests(error)) {", "if (false) {"],
    relists,
  ],
  [
    "informer",
    "should be from 800 ms",
    ["backoff.ts", "return delay *", "return delay / 4 *"],
    relists,
  ],
  [
    "informer",
    "Every change of an object",
    [
      "delta_fifo.ts",
      "process(deltas,",
      'process(deltas.map((one) => ({ ...one, object: { ...one.object, metadata: { ...(one.object as any).metadata, resourceVersion: "1" } } })),',
    ],
  ],
  [
    "workqueue",
    "must be merged",
    [
      "queue.ts",
      "this.dirty.delete(item);",
      "if ((this.isEven = !this.isEven)) this.dirty.delete(item);",
    ],
  ],
  ["workqueue", "Only one worker", "queue-while-processing", fails],
  ["workqueue", "should be 5 ms", "counts-before-power", fails],
  [
    "workqueue",
    "until the delay is over",
    ["delaying.ts", "duration <= 0", "duration <= 5"],
    fails,
  ],
  [
    "workqueue",
    "until the delay is over",
    ["rate_limiting.ts", "this.#rateLimiter.when(item))", "this.#rateLimiter.when(item) / 2)"],
    fails,
  ],
  [
    "scheduler",
    "must rule out this node",
    ["fit.ts", "request <= capacity - used", "request <= capacity"],
  ],
  ["scheduler", "must stay a candidate", "taints-prefer-forbids"],
  ["scheduler", "must score lower", "taint-score-not-reversed"],
  ["scheduler", "times its weight", "weights-forgotten"],
  ["scheduler", "highest total", ["select_host.ts", "totalScore > highest", "true"]],
];

it.each(cases)("marks the %s that breaks “%s”", async (lab, rule, mistake, faults = []) => {
  const files = listChangedFiles(lab, mistake);
  const marked = decisionsOf(await play({ [lab]: files }, ...faults)).filter(
    ({ violation }) => violation,
  );
  expect(marked.map(({ violation }) => violation!.en).join("\n")).toContain(rule);
});

it("marks a commit on one member at Raft's stop, and gives it as the reason when the run ends", async () => {
  // That mistake alone does not end the run, so this code also commits nothing under a second leader.
  const commit = minorityCommit.replace("if (", "if (server.hardState.currentTerm > 1 || ");
  const chapters = await play({ "raft-log": { "commit.ts": commit } }, ...leaderStops);
  const mark = {
    text: expect.objectContaining({
      en: expect.stringMatching(/^Committed.*`web`.* 1 of 3 members/),
    }),
    violation: expect.objectContaining({ en: expect.stringContaining("needs 2 of 3 members") }),
  };
  const stops = stopsOf(chapters);
  expect(stops[1]!.decisions).toContainEqual(expect.objectContaining(mark));
  expect(chapters.at(-1)!.problem).toEqual({ kind: "wrong", lab: "raft-log" });
  expect(stops.at(-1)!.decisions).toContainEqual(expect.objectContaining(mark));
});
