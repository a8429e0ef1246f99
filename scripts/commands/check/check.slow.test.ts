import { describe, expect, it } from "vitest";
import type { Report } from "@/lib/contract/report";
import { apiTypes } from "../../build-tools/api-types";
import { ensureLabsBuilt, readManifest, root } from "../../shared/built-labs";
import { findingLines } from "../../shared/checks/finding";
import {
  checkedExcess,
  costProblem,
  failsWithSeedOne,
  solutionFindings,
  startProblem,
} from "../../shared/checks/grades";
import { orderFindings } from "../../shared/checks/order";
import { secretFindings } from "./secrets";
import { readLab } from "@/lib/lab-folder/sources";
import { textFindings } from "./texts";
import { typeErrors } from "./types";

await ensureLabsBuilt();
const lab = await readLab(root, "workqueue");
const manifest = readManifest("workqueue");
if (!manifest) throw new Error("the build has no manifest of the lab");
const problems = (findings: readonly { problem?: string }[]) =>
  findings.flatMap(({ problem }) => problem ?? []);

describe("the check of labs", () => {
  it("finds a type error in the file and line where it is, and in no other variant", async () => {
    const broken = {
      ...lab.solution,
      "delaying.ts": `${lab.solution["delaying.ts"]}\nexport const wrong: string = 1;\nnope();\n`,
    };
    const found = await typeErrors(
      [
        { name: "good", files: lab.solution },
        { name: "bad", files: broken },
      ],
      apiTypes(),
    );
    expect(found.get("good")).toEqual([]);
    expect(found.get("bad")).toEqual([
      expect.stringMatching(/^delaying\.ts:\d+:14 Type 'number'/),
      expect.stringMatching(/^delaying\.ts:\d+:1 Cannot find name 'nope'/),
    ]);
  });

  it("knows no global besides the language and console", async () => {
    const found = await typeErrors(
      [
        {
          name: "x",
          files: { "queue.ts": "console.log(1);\nsetTimeout(() => 1, 1);\nexport {};\n" },
        },
      ],
      apiTypes(),
    );
    expect(found.get("x")).toEqual([expect.stringMatching(/^queue\.ts:2:1 .*setTimeout/)]);
  });

  it("notices when hidden tests are published", () => {
    expect(problems(secretFindings(root, lab, manifest))).toEqual([]);
    const leaking = {
      ...manifest,
      bundles: { ...manifest.bundles, visible: manifest.bundles.full },
    };
    expect(problems(secretFindings(root, lab, leaking))).not.toEqual([]);
  });

  it("notices a lab that builds on one which comes after it", async () => {
    const { definition } = await readLab(root, "preemption");
    expect(definition.buildsOn).not.toEqual([]);
    expect(problems(orderFindings(root, { definition }))).toEqual([]);
    expect(
      problems(
        orderFindings(root, {
          definition: { ...lab.definition, buildsOn: ["mvcc-store", "preemption"] },
        }),
      ),
    ).toEqual(["preemption"]);
  });

  it("notices a title that is missing in a language, and an id that occurs twice", () => {
    expect(problems(textFindings(lab, manifest))).toEqual([]);
    const [first, ...rest] = manifest.tests;
    if (!first) throw new Error("no tests");
    expect(
      problems(
        textFindings(lab, {
          ...manifest,
          tests: [{ ...first, title: { ...first.title, zh: "" } }, ...rest],
        }),
      ),
    ).toEqual([`test ${first.id}`]);
    expect(problems(textFindings(lab, { ...manifest, tests: [first, first, ...rest] }))).toEqual([
      first.id,
    ]);
  });

  it("names the comments of this lab that have no Chinese, and those of no other", () => {
    const [problem, ...others] = textFindings(lab, manifest, [
      "workqueue: Adds a key.",
      "raft-log: Sends a vote.",
    ]).flatMap((each) => each.problem ?? []);
    expect(others).toEqual([]);
    expect(problem).toContain('"Adds a key." in labs/workqueue/comments.zh.yaml');
    expect(problem).not.toContain("vote");
  });

  it("says what to write where lab.ts begins at a test that is gone", () => {
    const report = { tests: [{ id: "add.once", status: "failed" }] } as unknown as Report;
    const tests = ["add.once", "add.twice"];
    expect(startProblem("add.once", tests, report)).toBeUndefined();
    expect(startProblem("add.twice", tests, report)).toBe("it failed add.once");
    expect(startProblem("unique.repeats", tests, report)).toContain('startsAt: "add.once"');
  });

  it("says once that a solution fails with every seed, and otherwise names the seed", () => {
    const report = (seed: number, status: string) =>
      ({ seed, verdict: status, tests: [{ id: "add.once", status }] }) as unknown as Report;
    const said = "it failed add.once. To see why: npm run grade -- queue labs/queue/solution";
    expect(problems(solutionFindings("queue", [report(1, "failed"), report(2, "failed")]))).toEqual(
      [said],
    );
    expect(problems(solutionFindings("queue", [report(1, "passed"), report(2, "failed")]))).toEqual(
      [`${said} --seed 2`],
    );
    const mixed = [report(1, "passed"), report(2, "failed"), report(3, "passed")];
    expect(findingLines(solutionFindings("queue", mixed))).toEqual([
      `✗ solution passes with seed 2: ${said} --seed 2`,
    ]);
  });

  it.each([
    [["passed", "failed"], false],
    [["failed", "passed"], true],
    [["failed", "failed"], true],
  ])("tells from the results %j whether seed 1 failed", (statuses, expected) => {
    const reports = statuses.map(
      (status, index) =>
        ({ seed: index + 1, verdict: status, tests: [{ id: "a", status }] }) as unknown as Report,
    );
    expect(failsWithSeedOne(solutionFindings("queue", reports))).toBe(expected);
  });

  it("notices a limit that has nothing to do with what the reference costs, and says what to write", () => {
    expect(costProblem(400, 480)).toBeUndefined();
    expect(costProblem(0, 150)).toBeUndefined();
    expect(costProblem(400, 600)).toContain("Set referenceFuel: 600 in lab.ts");
    expect(costProblem(900, 400)).toContain("referenceFuel: 400");
    expect(costProblem(900, 300, checkedExcess)).toBeUndefined();
    expect(costProblem(9_000, 300, checkedExcess)).toContain("referenceFuel: 300");
    expect(costProblem(undefined, 150)).toContain("referenceFuel: 150");
  });
});

it("checks an unchanged file again when what it imports has changed", async () => {
  const user = 'import { size } from "./b";\nexport const twice: number = size;';
  const found = await typeErrors(
    [
      { name: "first", files: { "a.ts": user, "b.ts": "export const size = 1;" } },
      { name: "same", files: { "a.ts": `${user}\n`, "b.ts": "export const size = 1;" } },
      { name: "changed", files: { "a.ts": user, "b.ts": 'export const size = "1";' } },
    ],
    "",
  );
  expect([...found.values()]).toEqual([[], [], [expect.stringMatching(/^a\.ts:2:14 /)]]);
});
