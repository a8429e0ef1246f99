import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import picomatch from "picomatch";
import { expect, test } from "vitest";
import { parse } from "@/tests/helpers/command-line";
import { root } from "../../launcher/root.mjs";
import { describeSelections, findRule, rules, selectChecks, specialTargets } from "./change-rules";
import { findChecks } from "./checks";
import { readOptions } from "./options";
import { planOf } from "./plan";
import { divide, expandName, quick, sliceNames } from "./slices";

const checks = findChecks(root);
const missions = checks.slow.filter(({ kind }) => kind === "missions-deep").map(({ file }) => file);

function planFor(files: string[], names: string[] = []) {
  return planOf(readOptions(names, { changed: true }), checks, 0, selectChecks(files, checks));
}
const slicesFor = (...files: string[]) => planFor(files).slices.map(({ name }) => name);
const singleChecksFor = (...files: string[]) =>
  planFor(files).slices.find(({ name }) => name === "changed")?.checks;

test.runIf(existsSync(path.join(root, ".git")))(
  "each tracked file has a rule in tests/change-rules.json, and each pattern decides for a file",
  () => {
    const options = { cwd: root, encoding: "utf8", maxBuffer: Infinity } as const;
    const tracked = execFileSync("git", ["ls-files", "-z"], options).split("\0").filter(Boolean);
    const decided = tracked.map((file) => ({ file, rule: findRule(file) }));
    expect(decided.filter(({ rule }) => !rule).map(({ file }) => file)).toEqual([]);
    const unused = rules.flatMap((rule) => {
      const files = decided.filter((each) => each.rule === rule).map(({ file }) => file);
      return rule.paths.filter((pattern) => {
        const matches = picomatch(pattern, { dot: true });
        return !files.some((file) => matches(file));
      });
    });
    expect(unused).toEqual([]);
  },
);

test("the rules name every slice, and nothing that does not exist", () => {
  const known = [...sliceNames.filter((name) => name !== quick), ...Object.keys(specialTargets)];
  expect(new Set(rules.flatMap(({ run }) => run.flatMap(expandName)))).toEqual(new Set(known));
});

test("a source file selects the slice of the slow test beside it", () => {
  const missed = divide(checks.slow.filter(({ kind }) => kind !== "unit-core")).flatMap((slice) =>
    slice.checks
      .map(({ file = "" }) => file.replace(/(\.slow|\.core)?\.test\./, "."))
      .filter((source) => /^(app|cluster|lib|scripts)\//.test(source))
      .filter((source) => !findRule(source)?.run.flatMap(expandName).includes(slice.name))
      .map((source) => `${source} does not select ${slice.name}`),
  );
  expect(missed).toEqual([]);
});

test.each([
  "app/[locale]/_progress/class-button.client.tsx",
  "app/[locale]/labs/[lab]/use-goals.client.ts",
  "lib/classes/reports/due-work.ts",
  "lib/contract/classwork.ts",
  "lib/contract/unsubmitted.ts",
  "lib/progress/client/last-runs.ts",
  "lib/site/classwork.ts",
  "lib/ui/workspace/use-submit-request.ts",
])("%s selects the browser tests of a class's next step", (file) => {
  expect(slicesFor(file)).toContain("class-journeys");
});

test.each([
  ["docs/exams.md", []],
  ["lib/classes/deleted.ts", ["core", "class-journeys", "class-pages", "classes"]],
  ["app/[locale]/labs/page.tsx", ["lab-pages", "editor-pages", "walks"]],
  ["content/state/etcd/en.mdx", ["lessons"]],
  ["labs/api/index.ts", ["core", "lab-proofs-checks", "lab-proofs-tests"]],
  ["tests/e2e/editor.spec.ts", ["editor-pages"]],
  ["app/api/classes/access.slow.test.ts", ["core"]],
  ["lib/progress/drafts.test.ts", ["classes"]],
  ["tests/ops/backup.test.ts", ["hosting"]],
  ["lib/i18n/fill.test.ts", []],
  ["tests/e2e/deleted.spec.ts", []],
  ["labs/deleted/lab.ts", []],
  ["notes.txt", []],
])("a change to %s adds %j to the quick tests", (file, slices) => {
  expect(slicesFor(file)).toEqual([quick, ...slices]);
});

test.each([
  ["cluster/finale/run.ts", "finale"],
  ["cluster/missions/fix-review/reviewer.ts", "fix-review"],
  ["cluster/session/timeline/link.ts", "timeline"],
  ["cluster/ui/exam/workspace.tsx", "exam-of-tasks"],
  ["lib/grader/browser/client.ts", "values"],
  ["lib/progress/client/drafts.ts", "saving"],
  ["lib/search/a.ts", "finding"],
  ["lib/ui/tour/a.tsx", "tour"],
  ["scripts/commands/submit.ts", "own-editor"],
])("a change to %s selects the browser tests of %s", (file, spec) => {
  const ofSpec = slicesFor(`tests/e2e/${spec}.spec.ts`);
  expect(ofSpec).toHaveLength(2);
  expect(slicesFor(file)).toEqual(expect.arrayContaining(ofSpec));
});

test("a changed lab or mission gets its own checks, once", () => {
  const mission = missions[1]!;
  const files = ["labs/cri/tests.ts", "labs/cri/lab.ts", mission.replace("mission.yaml", "en.mdx")];
  expect(slicesFor(...files)).toEqual([quick, "changed"]);
  expect(singleChecksFor(...files)?.filter(({ kind }) => kind.endsWith("-deep"))).toEqual([
    { kind: "labs-deep", file: "labs/cri/lab.ts" },
    { kind: "missions-deep", file: mission },
  ]);
  expect(singleChecksFor("labs/raft-log/tests.ts")).toContainEqual({
    kind: "unit",
    file: "labs/raft-log/schedules.slow.test.ts",
  });
  expect(slicesFor("labs/cri/tests.ts", "labs/api/index.ts")).not.toContain("changed");
});

test("a change to a finale also selects the checks of the cluster", () => {
  const ofCluster = slicesFor("cluster/live/a.ts");
  expect(slicesFor("cluster/finale/a.ts")).toEqual(expect.arrayContaining(ofCluster));
});

test("a change to the cluster plays each mission once", () => {
  const { slices } = planFor(["cluster/live/a.ts", "lib/sim/a.ts", missions[1]!]);
  const played = slices
    .flatMap((slice) => slice.checks)
    .filter(({ kind }) => kind.startsWith("missions-"));
  expect(played.map(({ file }) => file).sort()).toEqual(missions.toSorted());
  expect(played).toContainEqual({ kind: "missions-deep", file: missions[1] });
});

test("named slices add to the selection, and named parts narrow it", () => {
  const wider = planFor(["tests/e2e/editor.spec.ts"], ["walks"]);
  expect(wider.slices.map(({ name }) => name)).toEqual([quick, "editor-pages", "walks"]);
  const narrower = planFor(["labs/cri/tests.ts"], ["labs"]);
  const kinds = narrower.slices.flatMap((slice) => slice.checks.map(({ kind }) => kind));
  expect(kinds).toEqual(["labs-quick", "labs-deep"]);
});

test("the commit is optional, and CI's flags do not go with --changed", () => {
  expect(parse(["validate", "--changed"]).options).toEqual({ changed: true });
  expect(parse(["validate", "--changed", "HEAD~2"]).options).toEqual({ changed: "HEAD~2" });
  expect(parse(["validate", "--changed", "--ci"]).isRefused).toBe(true);
});

test("the description gives each choice with its reason", () => {
  const describe = (...files: string[]) =>
    describeSelections({ base: "main", files }, selectChecks(files, checks));
  expect(describe()).toBe("No file differs from main, so no slice is added.");
  expect(
    describe("labs/cri/lab.ts", "labs/cri/tests.ts", "notes.txt", "tests/e2e/editor.spec.ts").split(
      "\n",
    ),
  ).toEqual([
    "4 files differ from main.",
    "The rules in tests/change-rules.json add these to the quick tests:",
    "  the checks of cri",
    "    for a change to a lab: labs/cri/lab.ts and 1 more",
    "  nothing",
    "    because no rule matches: notes.txt",
    "  editor-pages",
    "    for a change to a test: tests/e2e/editor.spec.ts",
  ]);
});
