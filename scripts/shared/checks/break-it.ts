import { readFileSync } from "node:fs";
import path from "node:path";
import { type BreakIt, breakItFiles, starterWith, testFile } from "@/lib/contract/break-it";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { GraderPool } from "@/lib/grader/server/pool";
import { breakItSuite } from "@/lib/grader/server/suite";
import { readBreakIt } from "@/lib/lab-folder/break-it";
import type { LabSources } from "@/lib/lab-folder/sources";
import type { Depth } from "./depth";
import { finding, type Finding } from "./finding";

/** The exercise's files for the type checker: the starter, and each bug with its test. */
export function breakItVariants(lab: LabSources): { name: string; files: SourceFiles }[] {
  const sources = readBreakIt(lab);
  if (!sources) return [];
  return [
    { name: "break-it example", files: sources.starter },
    ...sources.bugs.map((bug) => ({
      name: `break-it bug ${bug.number}`,
      files: { ...starterWith(sources, bug), [testFile]: bug.test },
    })),
  ];
}

/** Checks that each bug's own test exposes it. A deep check adds that the example exposes none. */
export async function breakItFindings(
  lab: LabSources,
  buildDir: string,
  pool: GraderPool,
  depth: Depth,
): Promise<Finding[]> {
  const sources = readBreakIt(lab);
  if (!sources) return [];
  const { bugs, spoiled, starter } = sources;
  const findings = [
    finding(
      "break-it has bugs, and each applies to the reference",
      bugs.length + spoiled.length === 0 ? "add break-it/bugs/1.yaml" : spoiled.join("\n    "),
      "break-it/bugs 中至少要有一个 bug，且每个 from 在去掉注释的参考实现中恰好出现一次。",
    ),
  ];
  if (bugs.length === 0) return findings;
  const file = path.join(buildDir, "labs", lab.definition.id, breakItFiles.manifest);
  const exercise = JSON.parse(readFileSync(file, "utf8")) as BreakIt;
  for (const bug of bugs) {
    const suite = breakItSuite(exercise, bug);
    const grade = (test = "") =>
      pool.grade({ lab: suite.id, suite, files: { [testFile]: test }, seed: 1 });
    findings.push(
      finding(
        `the test of break-it bug ${bug.number} exposes it`,
        problemOf(await grade(bug.test)),
        "这个 bug 的 test 必须在各份正确解法上通过，并在有 bug 的版本上失败。",
      ),
    );
    if (depth === "quick") continue;
    const example = await grade(starter[testFile]);
    findings.push(
      finding(
        `the example of break-it is a valid test that misses bug ${bug.number}`,
        example.verdict === "passed"
          ? "it exposes the bug, so a student would pass without any work"
          : problemOf({ ...example, tests: example.tests.slice(0, -1) }),
        "exercise.yaml 中的 example 必须在所有版本上都通过。",
      ),
    );
  }
  return findings;
}

function problemOf({ stop, tests }: Report): string | undefined {
  if (stop) return `the run stopped with ${stop.code}. ${stop.message ?? ""}`;
  const failed = tests.find(({ status }) => status !== "passed");
  if (!failed) return undefined;
  const { message, thrown, expected, actual } = failed.failure ?? {};
  const values = expected !== undefined && `Expected ${expected}, got ${actual}.`;
  return [`${failed.id} fails.`, message?.en, thrown, values].filter(Boolean).join(" ");
}
