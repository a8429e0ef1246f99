import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { root } from "../../launcher/root.mjs";
import { type Check, findChecks } from "./checks";
import { parse } from "@/tests/helpers/command-line";
import { readOptions } from "./options";
import { currentTurn, planOf } from "./plan";
import { sliceNames } from "./slices";

const checks = findChecks(root);
const plan = (args: string, turn = 0) => {
  const { args: names = [], options = {} } = parse([
    "validate",
    ...args.split(" ").filter(Boolean),
  ]);
  return planOf(readOptions(names, options), checks, turn);
};
const namesIn = (args: string, turn = 0) => plan(args, turn).slices.map(({ name }) => name);
const checksIn = (args: string) => plan(args).slices.flatMap((slice) => slice.checks);
const kindsIn = (args: string) => [...new Set(checksIn(args).map(({ kind }) => kind))].sort();

test.each([
  ["", ["quick"]],
  ["--quick", ["quick"]],
  ["--all --ci --quick", sliceNames],
  ["classes core", ["setup", "core", "classes"]],
  ["--ci classes", ["quick", "core", "classes"]],
  ["--ci --only core", ["setup", "core"]],
  ["lab-proofs", ["setup", "lab-proofs-checks", "lab-proofs-tests"]],
  ["own-courses", ["setup", "own-courses-commands", "own-courses-pages", "own-courses-publishing"]],
  ["--all", sliceNames],
])('"npm test -- %s" runs %j', (args, names) => {
  expect(namesIn(args)).toEqual(names);
  expect(plan(args).left).toEqual(sliceNames.filter((name) => !names.includes(name)));
});

test("npm run validate adds the slower kinds to a bare npm test", () => {
  const basic = kindsIn("--basic");
  expect(basic).toEqual(expect.arrayContaining(["content", "labs-quick", "unit-quick"]));

  const added = kindsIn("").filter((kind) => !basic.includes(kind));
  expect(added).toEqual(["build", "e2e-quick", "lint", "types", "unit-core"]);
});

test.each(["--quick", "--changed", "--ci", "--all", "core", "unit"])(
  '"npm test -- %s" is the same as with npm run validate, and runs each longer unit test once',
  (args) => {
    const isLonger = ({ kind }: Check) => kind === "unit-core";
    expect(plan(`--basic ${args}`)).toEqual(plan(args));
    expect(checksIn(args).filter(isLonger)).toEqual(checks.slow.filter(isLonger));
  },
);

test("CI runs the quick tests, the core and one slice, and reaches each slice in turn", () => {
  const others = sliceNames.slice(2);
  const runs = others.map((_, index) => namesIn("--ci", 7 * others.length + index));
  expect(runs).toEqual(others.map((name) => ["quick", "core", name]));
});

test("--all leaves out only the quick checks that its deep ones repeat", () => {
  const all = new Set(checksIn("--all"));
  const missing = [...checks.quick, ...checks.slow].filter((check) => !all.has(check));
  expect(new Set(missing.map(({ kind }) => kind))).toEqual(
    new Set(["labs-quick", "missions-quick"]),
  );
});

test.each([
  ["types lint", ["lint", "types"]],
  ["unit", ["unit", "unit-browser", "unit-core", "unit-marked", "unit-quick"]],
  ["unit --quick", ["unit-core", "unit-quick"]],
  ["labs missions", ["labs-deep", "missions-deep"]],
  ["labs missions --quick", ["labs-quick", "missions-quick"]],
  ["content", ["content", "replays"]],
  ["format assets conformance build --quick", ["assets", "build", "conformance", "format"]],
  ["hosting e2e", ["e2e"]],
])('the parts "%s" run only %j', (args, kinds) => {
  expect(kindsIn(args)).toEqual(kinds);
});

test("the conformance part runs where its data is, or when it is named", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-plain-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  onTestFinished(() => void vi.unstubAllEnvs());
  const clone = path.join(folder, "clone");
  function runsConformance(...names: string[]): boolean {
    const { slices } = planOf(readOptions(names, {}), findChecks(clone), 0);
    return slices.some((slice) => slice.checks.some(({ kind }) => kind === "conformance"));
  }
  vi.stubEnv("VECTORS_DIR", "");
  expect(runsConformance()).toBe(false);
  expect(runsConformance("conformance")).toBe(true);
  vi.stubEnv("VECTORS_DIR", folder);
  expect(runsConformance()).toBe(true);
});

test("a wrong argument is refused with the right ones", () => {
  expect(() => plan("clases")).toThrow(/"clases"[^]*Slices: quick, core, .*classes/);
  expect(() => plan("core lint")).toThrow('There is no part "lint" in core.');
});

test("the turn is the number of commits", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-turn-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  expect(currentTurn(folder)).toBe(0);
  const git = (...args: string[]) => execFileSync("git", args, { cwd: folder, stdio: "ignore" });
  git("init");
  const settings = ["user.name=A", "user.email=a@example.org", "commit.gpgsign=false"];
  for (const message of ["one", "two"])
    git(...settings.flatMap((one) => ["-c", one]), "commit", "--allow-empty", "-m", message);
  expect(currentTurn(folder)).toBe(2);
});
