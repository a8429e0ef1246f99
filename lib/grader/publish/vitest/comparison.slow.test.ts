import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { beforeAll, expect, it } from "vitest";
import type { JsonTestResults } from "vitest/node";
import { root } from "@/scripts/launcher/root.mjs";
import {
  broken,
  formTests,
  solution,
  starter,
  tests as exercise,
} from "../../__fixtures__/vitest-exercise";
import { publishFiles, withFolder, type PublishedLab } from "../../__fixtures__/vitest-lab";
import type { Report } from "../../../contract/report";
import { inspectInV8 } from "../../probes/testing/inspect";

const tests = { ...exercise, ...formTests };
let lab: PublishedLab;

beforeAll(async () => {
  lab = await publishFiles({ ...tests, "starter/work.ts": starter, "solution/work.ts": solution });
});

/** A lab waits for an assertion without `await`, whereas Vitest fails its test. */
const awaitedTests = Object.fromEntries(
  Object.entries(tests).map(([name, text]) => [
    name,
    text.replace('it("is not awaited", () => {', 'it("is not awaited", async () => { await'),
  ]),
);

function runVitest(code: string): Promise<string[]> {
  return withFolder({ ...awaitedTests, "work.ts": code }, (cwd) => {
    const flags = ["--globals", "--maxWorkers=1", "--reporter=json", "--outputFile=results.json"];
    spawnSync(
      process.execPath,
      [path.join(root, "node_modules/vitest/vitest.mjs"), "run", ...flags],
      { cwd },
    );
    const output = readFileSync(path.join(cwd, "results.json"), "utf8");
    const { testResults } = JSON.parse(output) as JsonTestResults;
    return testResults
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .flatMap(({ assertionResults }) => assertionResults)
      .map(
        ({ ancestorTitles, title, status }) =>
          `${[...ancestorTitles, title].join(" > ")}: ${status === "passed"}`,
      );
  });
}

const listResults = (report: Report): string[] =>
  report.tests.map(
    ({ status }, index) => `${lab.manifest.tests[index]?.title.en}: ${status === "passed"}`,
  );

it.each(Object.entries({ solution, starter, broken }))(
  "gives each test Vitest's title and result, in both engines: %s",
  async (_, code) => {
    // In a lab, Chai prints the values in a title.
    const expected = (await runVitest(code)).map((line) => line.replace("twice 0:", "twice +0:"));
    expect(listResults(await lab.grade({ "work.ts": code }))).toEqual(expected);
    expect(listResults(await lab.run({ "work.ts": code }))).toEqual(expected);
  },
);

it("gives a test that runs alone the state that the earlier tests leave, but not their output", async () => {
  const only = ["state.ids-counts.2"];
  const code = solution.replace("++lastId", "(console.log(lastId), ++lastId)");
  const report = await lab.run({ "work.ts": code }, { only });
  expect(report.tests.find(({ id }) => id === only[0])).toMatchObject({
    status: "passed",
    logs: [{ text: "2" }],
  });
});

it("shows a line's values for the chosen test only", async () => {
  const body = "{\n  const id = ++lastId;\n  return id;\n}";
  const files = { "work.ts": solution.replace("++lastId", body) };
  const countVisits = async (test: string) => {
    const { totals } = await inspectInV8(lab, files, { only: [test] });
    return Math.max(...totals.visits);
  };
  // The first test also runs the hook that takes an id.
  expect(await countVisits("state.ids-counts")).toBe(2);
  expect(await countVisits("state.ids-counts.2")).toBe(1);
});
