import { expect, test } from "vitest";
import { root } from "../../root.mjs";
import { otherNodePaths } from "./other-node";
import { planOf, rotatingShare, triggers } from "./plan";
import { findSubjects } from "./subjects";
import { tierOfFile, type Tier } from "./tiers";

const subjects = findSubjects(root);
const plan = (tier: Tier, files: string[] | undefined = [], turn = 0) =>
  planOf(tier, subjects, { since: "", files, turn });
const selections = ["unitFiles", "browserFiles", "deepLabs", "missions", "deepMissions"] as const;
const turns = Array.from({ length: rotatingShare }, (_, turn) => turn);

test.each([
  ["lib/db/sql.test.ts", "quick"],
  ["lib/db/sql.ci.test.ts", "ci"],
  ["lib/ui/big.all.test.tsx", "all"],
  ["lib/ci.test.ts", "quick"],
  ["tests/attacks/api.test.ts", "ci"],
  ["tests/e2e/lesson.spec.ts", "ci"],
  ["tests/e2e/story.quick.spec.ts", "quick"],
  ["tests/ops/compose.all.test.ts", "all"],
])("%s is in the %s tier", (file, tier) => {
  expect(tierOfFile(file)).toBe(tier);
});

test("each tier includes the one below it, and the highest leaves nothing", () => {
  const [quick, ci, all] = [plan("quick"), plan("ci"), plan("all")];
  for (const name of selections) {
    expect(ci[name].run).toEqual(expect.arrayContaining([...quick[name].run]));
    expect(ci[name].run.length).toBeGreaterThan(quick[name].run.length);
    expect(all[name].left).toEqual([]);
  }
  expect(quick.browserFiles.run).toEqual(["tests/e2e/story.quick.spec.ts"]);
  expect(quick.missions.run).not.toEqual([]);
});

test("the rotating share reaches every deep proof", () => {
  const plans = turns.map((turn) => plan("ci", undefined, turn));
  for (const name of selections)
    expect(new Set(plans.flatMap((one) => one[name].run))).toEqual(new Set(plan("all")[name].run));
});

test("CI proves what changed, whatever its share", () => {
  const mission = subjects.missions.find((folder) => folder.endsWith("/on-call"));
  const changed = [
    "labs/cri/tests.ts",
    `${mission}/mission.yaml`,
    "scripts/commands/export/crawl.ts",
  ];
  for (const turn of turns) {
    const { deepLabs, deepMissions, browserFiles } = plan("ci", changed, turn);
    expect(deepLabs.run).toContain("cri");
    expect(deepMissions.run).toContain("on-call");
    expect(browserFiles.run).toContain("tests/e2e/static-site.all.spec.ts");
  }
  for (const folder of subjects.missions)
    expect(plan("quick", [`${folder}/en.mdx`]).missions.run).toContain(folder.split("/").at(-1));
});

test("a change to a lab's text or figure, or to a lab with a longer name, selects no deep proof", () => {
  const changed = ["labs/cri/hints/en.mdx", "labs/cri/view/lens.ts", "labs/cri-exec/tests.ts"];
  expect(
    turns.filter((turn) => plan("ci", changed, turn).deepLabs.run.includes("cri")),
  ).toHaveLength(1);
});

test("all files are checked for formatting when Prettier may have changed", () => {
  expect(plan("ci", ["a.ts"]).filesToFormat).toEqual(["a.ts"]);
  expect(plan("ci", ["a.ts", ".prettierrc.json"]).filesToFormat).toBeUndefined();
  expect(plan("all", ["a.ts"]).filesToFormat).toBeUndefined();
});

test("the lists of paths name only tests that exist", () => {
  const files = [...subjects.unitFiles, ...subjects.browserFiles];
  const listed = [...Object.keys(triggers), ...otherNodePaths.all];
  expect(listed.filter((prefix) => !files.some((file) => file.startsWith(prefix)))).toEqual([]);
});
