/** Grades the code that was written for a release by today's tests. */
import { expect } from "vitest";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { GraderPool } from "@/lib/grader/server/pool";
import { gradableLab } from "@/lib/site/gradable/lab";
import type { RecutLab } from "./v1.2/labs";

export function grade(
  pool: GraderPool,
  { current }: RecutLab,
  files: SourceFiles,
): Promise<Report> {
  const job = { files: { ...current.starter, ...files }, seed: 1 };
  return gradableLab(current).grade(pool, job);
}

export function expectPassed({ verdict, stop, tests }: Report): void {
  const failed = tests.filter(({ status }) => status === "failed").map(({ id }) => id);
  expect({ verdict, stop, failed }).toEqual({ verdict: "passed", failed: [] });
}
