/** Reads the results of a lab's stages from a report. Scores and evidence both use these rules. */
import type { Report } from "./report";

type Results = Pick<Report, "tests" | "stop">;

/** Ids of the stages that the lab had in this run, in the order of their first tests. */
export function listReportedStages({ tests }: Results): string[] {
  return [...new Set(tests.map(({ group }) => group))];
}

/** If a run was caught tampering, the results that it reported before cannot be trusted either. */
export function listTrustedTests({ tests, stop }: Results): Report["tests"] {
  return stop?.code === "tampered" ? [] : tests;
}

/** Ids of the stages whose visible tests all passed. A browser runs no others. */
export function listVisiblyPassedStages(results: Results): string[] {
  return listPassingStages({ ...results, tests: results.tests.filter(({ hidden }) => !hidden) });
}

/** Ids of the stages whose own tests all passed, including the hidden ones. */
export function listPassingStages(results: Results): string[] {
  const tests = listTrustedTests(results);
  return listReportedStages({ tests }).filter((id) =>
    tests.every(({ group, status }) => group !== id || status === "passed"),
  );
}
