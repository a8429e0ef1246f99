/** The stories that students read when the labs' hardest mistakes fail. */
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { applyMutant } from "@/lib/grader/mutant";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { readLab } from "@/lib/lab-folder/sources";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import { tellStory } from "@/lib/ui/trace-viewer/story/tell-story";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { lensOf } from "./views";

/** A lab, its mutant, a test that it fails, the story's lines in their order, and a seed. */
const stories: readonly (readonly [string, string, string, readonly RegExp[], number?])[] = [
  [
    "raft-election",
    "never-synced",
    "cluster.schedules",
    [
      /^n4 starts an election in term 5, and so votes for itself$/,
      /^n4 crashes/,
      /^n4 restarts as a follower in term 0, with no vote cast$/,
      /^n4 votes for n5 in term 5$/,
    ],
  ],
  [
    "raft-election",
    "counts-duplicates",
    "cluster.schedules",
    [/receives a vote for term 6 from n5$/, /from n5 again$/, /^n3 acts as leader/],
  ],
  [
    "raft-log",
    "acknowledges-before-sync",
    "apply.faults",
    [/acknowledges entry/, /crashes/, /commits entry/, /restarts without entry/, /without entry/],
  ],
  [
    "raft-log",
    "counts-itself-unsynced",
    "leader.faults",
    [/commits entry/, /crashes/, /restarts without entry/, /becomes the leader/],
  ],
  [
    "raft-log",
    "skips-known-retry",
    "apply.faults",
    [/asks for/, /gets a retry of the request, and appends no entry/, /still has no result$/],
  ],
  [
    "raft-log",
    "answers-put-early",
    "apply.faults",
    [/answers client-\d's put.*, which is not committed$/, /get\(.\) returns/],
  ],
  [
    "raft-log",
    "reads-own-state",
    "apply.faults",
    [/put\(x.*succeeds/, /get\(x\) at once, and appends no entry for it$/, /get\(x\) returns ""$/],
    9,
  ],
  [
    "raft-log",
    "installs-without-restoring",
    "snapshot.faults",
    [/gets a snapshot through entry 46/, /skips entry 44/],
  ],
  [
    "informer",
    "version-of-the-list",
    "faults.schedules",
    [/asks to watch from version "109"$/, /the call "add c@110", which does not follow/],
  ],
  [
    "zk-recipes",
    "jumps-queue",
    "lock.gap",
    [/^b crashes$/, /^b's session expires$/, /^c takes the lock, while a still holds it$/],
  ],
  [
    "raft-election",
    "keeps-old-votes",
    "cluster.schedules",
    [/receives a vote for term 5/, /^n1 enters term 8, and at once acts as leader/],
  ],
  ["raft-log", "no-sessions", "apply.faults", [/committed as entries \d+ and \d+$/, /returns/]],
  [
    "workqueue",
    "queue-while-processing",
    "queue.crew",
    [/^worker-2 gets "api"/, /^"api" is added/, /^worker-1 gets "api" too, while worker-2/],
  ],
  [
    "informer",
    "list-reports-no-deletions",
    "faults.schedules",
    [/^Pod a is deleted on the server$/, /a list without pod a$/, /the server has no pod a$/],
  ],
  [
    "leader-lease",
    "tries-for-ever",
    "cluster.schedules",
    [/^cm-3 renews/, /cut off from apiserver/, /^cm-2 takes the lease/, /while cm-3 still does$/],
  ],
];

it.for(stories)("%s tells how %s fails %s", async ([id, name, test, expected, seed = 1]) => {
  const { solution, mutants } = await readLab(root, id);
  const files = applyMutant(
    solution,
    mutants.find((mutant) => mutant.name === name)!,
  );
  const grader = new TrustedGrader(readManifest(id)!, path.join(root, "build"));
  onTestFinished(() => grader.close());
  const report = await grader.grade(files, { seed, only: [test] }, 240_000);
  const run = report!.tests.find((each) => each.id === test)!;

  const lens = await lensOf(id);
  const model = modelOf(run.trace!);
  const lines = tellStory({ model, lens, locale: "en" }, run).map(({ text }) => text);
  expect(lines.length).toBeLessThanOrEqual(10);

  let rest = lines;
  for (const pattern of expected) {
    expect(rest).toContainEqual(expect.stringMatching(pattern));
    rest = rest.slice(rest.findIndex((line) => pattern.test(line)) + 1);
  }

  // A server that is cut off from all others can't win an election.
  expect(lines.slice(-2).join("\n")).not.toMatch(/(n\d) is cut off.*\n\1 becomes the leader/);

  const chinese = tellStory({ model, lens, locale: "zh" }, run);
  expect(chinese).toHaveLength(lines.length);
  for (const { text } of chinese) expect(text).toMatch(/\p{sc=Han}/u);
});
