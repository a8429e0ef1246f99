import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { loadRecordedTour } from "./recorded";

let home: string;
const root = () => path.join(home, "platform");
const runs = () => readFileSync(path.join(home, "runs"), "utf8").length;

function write(file: string, text: string): void {
  mkdirSync(path.dirname(path.join(root(), file)), { recursive: true });
  writeFileSync(path.join(root(), file), text);
}
const writeKit = (kit: object) => write("build/cluster/kit.json", JSON.stringify(kit));

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), "reconcile tour "));
  write(
    "cluster/tours/job.ts",
    `import { appendFileSync } from "node:fs";
    export default {
      async run(kit) {
        appendFileSync(${JSON.stringify(path.join(home, "runs"))}, "x");
        return [{ id: kit.table }];
      },
    };`,
  );
  write("build/cluster/worker.js", "first");
  writeKit({ table: "first" });
});
afterEach(() => rmSync(home, { recursive: true }));

it("runs a tour once, for callers at the same time and later ones", async () => {
  const together = await Promise.all([
    loadRecordedTour("job", root()),
    loadRecordedTour("job", root()),
  ]);
  const later = await loadRecordedTour("job", root());
  expect([...together, later]).toEqual(Array(3).fill({ steps: [{ id: "first" }] }));
  expect(runs()).toBe(1);
});

it.each([
  ["the cluster's programs", "build/cluster/kit.json", '{ "table": "second" }'],
  ["the terminal", "build/cluster/worker.js", "second"],
  ["a file of the tour", "cluster/tours/job/steps.ts", ""],
])("runs it again after a change to %s", async (_, file, text) => {
  await loadRecordedTour("job", root());
  write(file, text);
  await loadRecordedTour("job", root());
  expect(runs()).toBe(2);
});

it("does not run it in a course's copy of the build, which may have more bugs and has no tests", async () => {
  write("cluster/tours/job.test.ts", "");
  await loadRecordedTour("job", root());
  rmSync(path.join(root(), "cluster/tours/job.test.ts"));
  writeKit({ table: "first", bugs: { "queue/lost": [] }, version: "other" });
  cpSync(root(), path.join(home, "course"), { recursive: true });
  expect(await loadRecordedTour("job", path.join(home, "course"))).toEqual({
    steps: [{ id: "first" }],
  });
  expect(runs()).toBe(1);
});

it("says which file is missing", async () => {
  await expect(loadRecordedTour("jbo", root())).rejects.toThrow("no file cluster/tours/jbo.ts");
  rmSync(path.join(root(), "build"), { recursive: true });
  await expect(loadRecordedTour("job", root())).rejects.toThrow("the cluster is not built");
});
