import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { root } from "@/scripts/launcher/root.mjs";
import { diskFiles } from "@/lib/content/files/files";
import { readOpenedTests } from "@/lib/content/read/hidden-tests";
import { gradeInV8 } from "../__fixtures__/grading";
import { loadQuickJs } from "../engine/quickjs";
import type { LabManifest } from "../../contract/lab";
import { engineCode } from "./engine-code";
import { fullSourcesFile } from "../../contract/hidden-tests";
import { gradeHere, LabError, publishLab } from "./publish-lab";

const engineFor = await loadQuickJs(await engineCode(root));
let folder: string;
let buildDir: string;

beforeEach(() => {
  // The folder must be inside the checkout, because the lab imports the harness by its path.
  const fixtures = path.join(import.meta.dirname, "..", "__fixtures__");
  mkdirSync(path.join(root, "build"), { recursive: true });
  const parent = mkdtempSync(path.join(root, "build", "publish-test-"));
  folder = path.join(parent, "tiny");
  buildDir = path.join(parent, "build");
  cpSync(path.join(fixtures, "tiny"), folder, { recursive: true });
  for (const name of ["lab.ts", "tests.ts", "hidden.ts"])
    edit(name, (text) => text.replaceAll('"../../', '"../../../lib/grader/'));
});
afterEach(() => {
  rmSync(path.dirname(folder), { recursive: true, force: true });
});

function edit(name: string, change: (text: string) => string): void {
  const file = path.join(folder, name);
  writeFileSync(file, change(readFileSync(file, "utf8")));
}
const publish = () => publishLab({ root, folder, buildDir, engineFor });
const built = (name: string) => readFileSync(path.join(buildDir, "labs", "tiny", name), "utf8");
const manifest = () => JSON.parse(built("manifest.json")) as LabManifest;

test("a manifest lists what the suites declare, the starter, and a fuel limit made of the reference's cost", async () => {
  expect(await publish()).toEqual({ id: "tiny", fresh: true });
  const { tests, groups, minutes, starter, fuel, version } = manifest();
  expect(tests.map((t) => [t.id, t.group, t.hidden])).toEqual([
    ["counts", "now", false],
    ["own", "now", false],
    ["waits", "late", false],
    ["seeds", "late", false],
    ["hidden.third", "now", true],
    ["hidden.many", "late", true],
  ]);
  expect(groups.map((group) => group.title.zh)).toEqual(["立即", "延后"]);
  expect(minutes).toBe(2);
  expect(Object.keys(starter)).toEqual(["counter.ts", "step.ts"]);
  expect(fuel).toEqual({ reference: expect.any(Number), limit: 2_000 });
  expect(version).toMatch(/^[0-9a-f]{16}$/);
});

test("a build that stops midway is repeated, even if its edit is undone", async () => {
  await publish();
  const visible = built("visible.js");
  const addition = '\nObject.freeze(["edited"]).join();';
  edit("tests.ts", (text) => text + addition);
  // A folder in its place makes the build fail at this file, after it has written visible.js.
  const obstacle = path.join(buildDir, "labs", "tiny", "full.js");
  rmSync(obstacle);
  mkdirSync(obstacle);
  await expect(publish()).rejects.toThrow("full.js");
  rmSync(obstacle, { recursive: true });

  edit("tests.ts", (text) => text.replace(addition, ""));
  await publish();
  expect(built("visible.js")).toBe(visible);
});

test("an author's hidden tests are closed until they are opened, and then run as visible ones", async () => {
  await publish();
  expect(manifest().hiddenTests).toBe("closed");
  edit("lab.ts", (text) => text.replace("points:", "opensHiddenTests: true, points:"));
  await publish();
  expect(manifest().hiddenTests).toBe("open");

  const { tests, bundle, sources } = await readOpenedTests(
    diskFiles(path.dirname(folder)),
    manifest(),
  );
  const solution = readFileSync(path.join(folder, "solution/counter.ts"), "utf8");
  const files = {
    "counter.ts": solution.replace("return this.count;", "return this.count % 500;"),
  };
  const report = await gradeInV8({ ...manifest(), tests }, bundle, files, { seed: 1 });
  expect(report.tests.at(-1)).toMatchObject({
    hidden: false,
    failure: { expected: "1000", actual: "0" },
    trace: { processes: [] },
  });
  expect(sources.files.map((file) => file.text).join()).toContain("thousandth secret");

  // A user who can run these tests can also read the modules that they import.
  edit(
    "hidden.ts",
    (text) => `${text}\nimport { Counter } from "./solution/counter";\nnew Set([Counter]);`,
  );
  await publish();
  expect(manifest().hiddenTests).toBe("with-solution");
});

test("what a browser gets holds neither hidden tests nor the solution", async () => {
  await publish();
  expect(built("full.js")).toContain("thousandth secret");
  // Only the grader and `check` read these two.
  const unpublished = ["full.js", fullSourcesFile];
  for (const name of readdirSync(path.join(buildDir, "labs", "tiny"))) {
    if (unpublished.includes(name)) continue;
    expect(built(name)).not.toContain("thousandth secret");
    expect(built(name).replaceAll(" ", "")).not.toContain("this.count+=step");
  }
  edit("tests.ts", (text) =>
    text
      .replace("import type * as counter", "import * as counter")
      .replace('group("now"', 'void counter;\n  group("now"'),
  );
  await expect(publish()).rejects.toThrow(/visible tests import solution\/(step|counter)\.ts/);
});

test("a lab has the values of the API that the editor offers, even if its own files use none", async () => {
  await publish();
  expect(manifest().api).toContain("deepEqual");
  for (const name of ["visible.js", "full.js"])
    expect(built(name)).toContain("unexpected key format");
});

test("tests can import the cluster, whose libraries must load in the sandbox", async () => {
  edit(
    "hidden.ts",
    (text) =>
      `import { Cluster } from "@/cluster/kubernetes/cluster";\n${text}\nvoid Cluster.name;\n`,
  );
  await publish();
  expect(built("full.js")).toContain("CelError");
  const solution = { "counter.ts": readFileSync(path.join(folder, "solution/counter.ts"), "utf8") };
  const report = await gradeHere(await engineFor(built("full.js")), manifest(), solution, 1);
  expect(report.verdict).toBe("passed");
});

test("nothing is done twice, and the version changes with what a grade depends on, only", async () => {
  await publish();
  const { version } = manifest();
  expect((await publish()).fresh).toBe(false);
  edit("starter/counter.ts", (text) => text.replace("Counts upwards", "Counts up"));
  expect((await publish()).fresh).toBe(true);
  expect(manifest().version).toBe(version);
  edit("tests.ts", (text) => text.replace("[1, 2]", "[1, 2].slice()"));
  expect((await publish()).fresh).toBe(true);
  expect(manifest().version).not.toBe(version);
});

test("the version does not depend on where the packages are installed", async () => {
  const tests = readFileSync(path.join(folder, "tests.ts"), "utf8");
  const versions = new Set<string>();
  for (const place of ["near", "far/away"]) {
    const file = `../${place}/node_modules/helper/index.cjs`;
    writeFileAtomic(path.join(folder, file), "module.exports = 1;");
    edit("tests.ts", () => `import "${file}";\n${tests}`);
    expect((await publish()).fresh).toBe(true);
    versions.add(manifest().version);
  }
  expect(versions.size).toBe(1);
});

test("a lab whose solution fails is not published, and what is there stays", async () => {
  await publish();
  const before = built("manifest.json");
  edit("solution/counter.ts", (text) =>
    text.replace("this.count += step", "this.count += 2 * step"),
  );
  await expect(publish()).rejects.toThrow(LabError);
  await expect(publish()).rejects.toThrow(
    /labs\/tiny: the solution does not pass. It fails counts/,
  );
  expect(built("manifest.json")).toBe(before);
});

test("a lab that says what its solution costs is published without grading it", async () => {
  edit("lab.ts", (text) => text.replace("startsAt:", "referenceFuel: 300, startsAt:"));
  edit("solution/counter.ts", (text) =>
    text.replace("this.count += step", "this.count += 2 * step"),
  );
  await publish();
  expect(manifest().fuel).toEqual({ reference: 300, limit: 3_000 });
});

test("a starter is the same whatever its line ends, with or without a byte-order mark", async () => {
  const read = (name: string) => readFileSync(path.join(folder, "starter", name), "utf8");
  const starter = { "counter.ts": read("counter.ts"), "step.ts": read("step.ts") };
  edit("starter/counter.ts", (text) => text.replaceAll("\n", "\r"));
  edit("starter/step.ts", (text) => `\ufeff${text.replaceAll("\n", "\r\n")}`);
  await publish();
  expect(manifest().starter).toEqual(starter);
});

test.each([
  ["Latin-1", Buffer.from("\n// café\n", "latin1"), 2],
  ["UTF-16", Buffer.from("\ufeff// 队列\n", "utf16le"), 1],
])("a starter saved as %s is refused with its line", async (_, bytes, line) => {
  writeFileSync(path.join(folder, "starter/counter.ts"), bytes);
  await expect(publish()).rejects.toThrow(`starter/counter.ts:${line}: this line is not UTF-8`);
});

test("a lab keeps a higher limit of fuel that it names", async () => {
  edit("lab.ts", (text) =>
    text.replace("startsAt:", "referenceFuel: 300, limits: { fuel: 7_000 }, startsAt:"),
  );
  await publish();
  expect(manifest().fuel).toEqual({ reference: 300, limit: 7_000 });
});

test("each field that lab.ts should not have is named", async () => {
  edit("lab.ts", (text) =>
    text.replace("startsAt:", "minutes: 5, limits: { memoryMB: 8, fuel: 1 }, startsAt:"),
  );
  await expect(publish()).rejects.toThrow(
    "lab.ts: a lab has no field `minutes` or `limits.memoryMB`.",
  );
});

test("a mutant outside mutants.yaml is refused, also in a lab that is already built", async () => {
  await publish();
  mkdirSync(path.join(folder, "mutants"));
  writeFileSync(path.join(folder, "mutants", "twice.patch"), "");
  await expect(publish()).rejects.toThrow(/mutants.twice\.patch: .* belong in mutants\.yaml/);
});

test("a lab.ts without stages is told to give each stage its minutes", async () => {
  edit("lab.ts", (text) => text.replace(/stages: .*/, ""));
  await expect(publish()).rejects.toThrow(/lab\.ts: `stages` is missing or empty. Add the minutes/);
});

test("a missing file is named", async () => {
  rmSync(path.join(folder, "solution", "counter.ts"));
  await expect(publish()).rejects.toThrow("solution/counter.ts is missing");
});

test("given files and visible tests may hold the reference of a lab that this one builds on", async () => {
  const other = path.join(folder, "..", "other");
  mkdirSync(path.join(other, "solution"), { recursive: true });
  writeFileSync(path.join(other, "solution", "shared.ts"), "export const shared = 1;\n");
  writeFileSync(path.join(other, "solution", "unshared.ts"), "export const unshared = 1;\n");
  writeFileSync(path.join(other, "work.test.ts"), "");
  edit("lab.ts", (text) =>
    text
      .replace(
        "files: [",
        'files: [{ path: "shared.ts", readonly: true, from: "other/solution" }, ',
      )
      .replace("buildsOn: []", 'buildsOn: ["other"]'),
  );
  await publish();
  expect(manifest().starter["shared.ts"]).toBe("export const shared=1;\n");
  edit(
    "tests.ts",
    (text) =>
      `import { unshared } from "../other/solution/unshared";\n${text.replace('group("now"', 'void unshared;\n  group("now"')}`,
  );
  await expect(publish()).resolves.toMatchObject({ id: "tiny" });
});
