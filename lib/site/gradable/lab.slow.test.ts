import { afterAll, expect, it } from "vitest";
import { listPassingStages } from "@/lib/contract/report-stages";
import { findStop } from "@/lib/contract/report-stops";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import { labSuite } from "@/lib/grader/server/suite";
import { findLab, readSolution } from "../labs";
import { gradableLab } from "./lab";

const pool = createGraderPool({ size: 1 });
afterAll(() => pool.close());

it("passes a stage although a later one ends the run", async () => {
  const lab = (await findLab("reconcile-loop"))!;
  const solution = await readSolution(lab);
  const looping = solution["controller.ts"]!.replace(/function sync\(.*\{$/m, "$&\n  for (;;);");
  const files = { ...solution, "controller.ts": looping };
  // Each later stage uses all its fuel, and ends in the same way however much that is.
  const suite = { ...labSuite(lab), fuel: 3 * lab.fuel.reference };
  const thrifty: GraderPool = {
    grade: (request) => pool.grade({ ...request, suite }),
    warm: () => pool.warm(),
    close: () => pool.close(),
  };
  const report = await gradableLab(lab).grade(thrifty, { files, seed: 1 });
  expect(report).toMatchObject({ verdict: "failed", stop: { code: "too-slow" } });
  expect(listPassingStages(report)).toEqual(["missing"]);
});

const informer = (await findLab("informer"))!;
const solution = await readSolution(informer);
const reflector = solution["reflector.ts"]!;
const stages = informer.groups.map(({ id }) => id);
const withoutReflector = stages.slice(stages.indexOf("deltas"), stages.indexOf("informer"));
const inList = (statement: string) => reflector.replace(/async #list\(.*\{$/m, `$&\n${statement}`);

it.each([
  ["loops", "too-slow", { "reflector.ts": inList("for (;;);") }],
  ["loops while it loads", "too-slow", { "reflector.ts": `${reflector}\nfor (;;);` }],
  [
    "loops beside a file that does not compile",
    "compile-error",
    { "reflector.ts": inList("for (;;);"), "informer.ts": "export class {" },
  ],
])("passes the informer's later stages although the Reflector %s", async (_, code, changed) => {
  const files = { ...solution, ...changed };
  const report = await gradableLab(informer).grade(pool, { files, seed: 1 });
  expect(report).toMatchObject({ verdict: "failed", stop: { code } });
  expect(listPassingStages(report)).toEqual(withoutReflector);
  expect(findStop(report, ["failures"])?.code).toBe(code);
  expect(report.fuel).toBeLessThanOrEqual(4 * informer.fuel.limit);
});

it("passes the stage after one that fills the memory", async () => {
  const filling = "\nfor (const all = []; ; ) all.push(new ArrayBuffer(2 ** 24));";
  const listener = solution["processor_listener.ts"]!.replace(/^  add\(.*\{$/m, `$&${filling}`);
  const files = { ...solution, "processor_listener.ts": listener };
  const report = await gradableLab(informer).grade(pool, { files, seed: 1 });
  expect(findStop(report, ["handlers"])?.code).toBe("out-of-memory");
  expect(listPassingStages(report)).toContain("indexer");
});

it("passes the stages that don't use a file which throws while it loads", async () => {
  const files = { ...solution, "reflector.ts": `${reflector}\nthrow new Error("trial");` };
  const report = await gradableLab(informer).grade(pool, { files, seed: 1 });
  expect(report).toMatchObject({
    verdict: "failed",
    stop: { code: "load-error", at: { file: "reflector.ts" } },
  });
  expect(listPassingStages(report)).toEqual(withoutReflector);
});

it.each([
  ["throws while it loads", 'throw new Error("trial");'],
  ["does not compile", "const x = (;"],
  ["loops while it loads", "for (;;);"],
])("passes the earlier stages if a given file imports a later one that %s", async (_, line) => {
  const lab = (await findLab("raft-log"))!;
  const snapshot = `${lab.starter["snapshot.ts"]}\n${line}`;
  const files = { ...(await readSolution(lab)), "snapshot.ts": snapshot };
  const report = await gradableLab(lab).grade(pool, { files, seed: 1 });
  const ids = lab.groups.map(({ id }) => id);
  expect(report.verdict).toBe("failed");
  expect(listPassingStages(report)).toEqual(ids.slice(0, ids.indexOf("snapshot")));
});
