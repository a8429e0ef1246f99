import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, test } from "vitest";
import { runCompiler } from "./run-node";
import { stepsFor, steps as wholeBuild } from "./steps";
import { divideSteps, forgetSteps, outdatedSteps, runSteps, type Step } from "./run-steps";

let root: string;
let log: string[];
beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), "steps "));
  log = [];
  for (const name of ["a", "b", "c"]) write(`src/${name}.ts`, name);
});
afterEach(() => rmSync(root, { recursive: true }));

function write(file: string, text: string): void {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), text);
}

/** Makes out/<name> of src/<name>.ts. */
const step = (name: string, after: readonly string[] = [], more: Partial<Step> = {}): Step => ({
  name,
  title: name,
  after,
  reads: [`src/${name}.ts`],
  makes: [`out/${name}`],
  run: async () => {
    log.push(`+${name}`);
    await Promise.resolve();
    write(`out/${name}`, "made");
    log.push(`-${name}`);
  },
  ...more,
});
const build = async (steps: readonly Step[], atOnce = 1): Promise<string[]> => {
  log = [];
  await runSteps(root, outdatedSteps(root, steps), { atOnce, ended: () => undefined });
  return log.filter((line) => line.startsWith("+")).map((line) => line.slice(1));
};

test("only what has changed is built again, with all that is made of it", async () => {
  const steps = [step("a"), step("b", ["a"]), step("c")];
  expect(await build(steps)).toEqual(["a", "b", "c"]);
  expect(await build(steps)).toEqual([]);
  write("src/a.ts", "changed");
  expect(await build(steps)).toEqual(["a", "b"]);
  write("src/b.ts", "changed");
  expect(await build(steps)).toEqual(["b"]);
  rmSync(path.join(root, "out/c"));
  expect(await build(steps)).toEqual(["c"]);
  forgetSteps(root, ["a", "c"]);
  expect(await build(steps)).toEqual(["a", "c"]);
});

test("a step depends on the code that it runs and bundles, although no list names it", async () => {
  const platform = path.join(import.meta.dirname, "..", "..");
  write("src/a.ts", 'import "./b";');
  write("src/words.ts", 'export const made = "made";');
  write(
    "src/script.ts",
    `import { bundle } from ${JSON.stringify(path.join(platform, "lib/config/bundle.mjs"))};
    import { made } from "./words";
    await bundle({ entryPoints: ["src/a.ts"], bundle: true, outfile: "out/a", banner: { js: made } });`,
  );
  const run = () => {
    log.push("+a");
    return runCompiler([path.join(import.meta.dirname, "run-bundled.mjs"), "src/script.ts"], root);
  };
  const steps = [step("a", [], { reads: [], run }), step("z", ["a"])];
  const due = () => outdatedSteps(root, steps).map(({ step }) => step.name);
  expect(await build(steps)).toEqual(["a", "z"]);
  write("src/c.ts", "notImported");
  expect(due()).toEqual([]);
  write("src/words.ts", "");
  expect(due()).toEqual(["a", "z"]);
  write("src/words.ts", 'export const made = "made";');
  expect(due()).toEqual([]);

  write("src/b.ts", 'import "./c";');
  expect(await build(steps)).toEqual(["a", "z"]);
  expect(due()).toEqual([]);
  rmSync(path.join(root, "src/c.ts"));
  expect(due()).toEqual(["a", "z"]);
});

test("a step stays due if a file is saved after the bundler has read it", async () => {
  const file = path.join(root, "src/b.ts");
  const run = async () => {
    const started = Date.now();
    while (statSync(file).mtimeMs < started + 1) await setImmediate(write("src/b.ts", "saved"));
    return [file];
  };
  const steps = [step("a", [], { makes: [], run })];
  await build(steps);
  expect(outdatedSteps(root, steps)).toHaveLength(1);
});

test("steps run side by side, but none before those that it comes after", async () => {
  await build([step("a"), step("b", ["a"]), step("c")], 2);
  expect(log.slice(0, 2)).toEqual(["+a", "+c"]);
  expect(log.indexOf("+b")).toBeGreaterThan(log.indexOf("-a"));
});

test("a step that fails is tried again, and its error is thrown", async () => {
  const broken = step("a", [], { run: () => Promise.reject(new Error("no space")) });
  await expect(build([broken])).rejects.toThrow("no space");
  expect(existsSync(path.join(root, "out/a"))).toBe(false);
  expect(await build([step("a")])).toEqual(["a"]);
});

test("another command finds a running step's record, and that the step is due", async () => {
  await build([step("a")]);
  write("src/a.ts", "changed");

  async function run(): Promise<void> {
    write("src/a.ts", "a");
    expect(existsSync(path.join(root, "build/steps/a"))).toBe(true);
    expect(outdatedSteps(root, [step("a")])).toHaveLength(1);
  }

  await build([step("a", [], { run })]);
  expect.assertions(2);
});

test("a step that can wait stays due after its first part, even if its sources change back", async () => {
  const firstPart = { title: "part of b", run: async () => void log.push("+part") };
  const steps = [
    step("a"),
    step("b", ["a"], { canWait: true, firstPart }),
    step("c", [], { canWait: true }),
  ];
  await build(steps);
  for (const name of ["a", "b", "c"]) write(`src/${name}.ts`, "changed");

  log = [];
  const { first, later } = divideSteps(outdatedSteps(root, steps));
  await runSteps(root, first, { atOnce: 1, ended: () => undefined });
  expect(log).toEqual(["+a", "-a", "+part"]);
  expect(later.map((each) => each.step.name)).toEqual(["b", "c"]);

  for (const name of ["a", "b", "c"]) write(`src/${name}.ts`, name);
  expect(await build(steps)).toEqual(["a", "b"]);
});

test("no step that the site needs at once comes after one that can wait", () => {
  const needed = wholeBuild.filter(({ canWait, firstPart }) => !canWait || firstPart);
  const later = wholeBuild.filter(({ canWait }) => canWait).map(({ name }) => name);
  expect(needed.flatMap(({ after }) => after).filter((name) => later.includes(name))).toEqual([]);
});

test("each step of the build comes after those that it names, and a part of it has all that it needs", () => {
  const names = wholeBuild.map(({ name }) => name);
  for (const { name, after } of wholeBuild)
    for (const other of after) expect(names.slice(0, names.indexOf(name))).toContain(other);
  expect(stepsFor(["sandbox"]).map(({ name }) => name)).toEqual(["labs", "sandbox"]);
  expect(stepsFor(["server"]).map(({ name }) => name)).toEqual(names);
});
