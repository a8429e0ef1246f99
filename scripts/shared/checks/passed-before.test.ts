import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { labsIn, PassedBefore } from "./passed-before";

let root: string;
beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), "passed "));
  for (const lab of ["queue", "store"]) write(`labs/${lab}/lab.ts`);
});
afterEach(() => rmSync(root, { recursive: true }));

function write(file: string, text = "as it was"): void {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), text);
}
/** What the next run of the check would find. */
const passed = () => ["queue", "store"].map((lab) => new PassedBefore(root).recall(lab));
function check(): void {
  const run = new PassedBefore(root);
  run.remember("queue", 30);
  run.remember("store", 40);
}

test("a lab that passed need not run again until it changes, or what all labs stand on", () => {
  expect(passed()).toEqual([undefined, undefined]);
  check();
  expect(passed()).toEqual([30, 40]);
  write("labs/queue/mutants.yaml");
  expect(passed()).toEqual([undefined, 40]);
  check();
  write("build/labs/store/full.js");
  expect(passed()).toEqual([30, undefined]);
  check();
  write("lib/sim/index.ts");
  expect(passed()).toEqual([undefined, undefined]);
});

test("a change to the code that commands share invalidates the labs' passes", () => {
  check();
  write("scripts/shared/stage-size/minutes.ts");
  expect(passed()).toEqual([undefined, undefined]);
});

test("a change to the cluster leaves the labs' passes valid", () => {
  check();
  write("cluster/kubernetes/controllers/job-controller.ts");
  write("build/grader/replay.js");
  expect(passed()).toEqual([30, 40]);
});

test("a lab that fails has to run again", () => {
  check();
  new PassedBefore(root).remember("queue", undefined);
  expect(passed()).toEqual([undefined, 40]);
});

test("what is changed during a run has not passed", () => {
  const run = new PassedBefore(root);
  run.recall("queue");
  write("labs/queue/solution/queue.ts");
  run.remember("queue", 30);
  expect(passed()[0]).toBeUndefined();
});

test("an edit during a run that is undone afterward has not passed either", () => {
  const run = new PassedBefore(root);
  run.recall("queue");
  write("labs/queue/lab.ts", "repaired");
  run.remember("queue", 30);
  write("labs/queue/lab.ts");
  expect(passed()[0]).toBeUndefined();
});

test("a lab runs again when a type changes that it imports from another lab", () => {
  write("labs/queue/behaviours/a.ts", 'import type { Store } from "../../store/solution";');
  write("labs/store/solution/index.ts", 'export * from "@/labs/store/solution/store.js";');
  write("labs/store/solution/store.ts");
  check();
  write("labs/store/tests.ts");
  expect(passed()[0]).toBe(30);
  write("labs/store/solution/store.ts", "another type");
  expect(passed()[0]).toBeUndefined();
});

test("a quick pass does not stand for a deep one", () => {
  const quick = () => new PassedBefore(root, labsIn(root), () => "quick");
  quick().remember("queue", 12);
  expect(quick().recall("queue")).toBe(12);
  expect(passed()[0]).toBeUndefined();
});
