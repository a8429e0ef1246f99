/**
 * Finds the tests that wrong code passes by never reaching their assertions. Grading has no such rule,
 * because only the author knows whether every correct solution must reach them.
 */
import type { SourceFiles } from "@/lib/contract/report";
import type { LabSources } from "@/lib/lab-folder/sources";
import { namePlace, runObserved, type AuditedLab } from "../audit/audit";
import { listGaps } from "./hollow-code";
import type { ListPassed } from "./wrong-solutions";

/**
 * Lists those of some tests in which the files reach no assertion.
 * @param tests the files must pass them, because nothing stops an endless loop here
 */
export async function listUnasserted(
  lab: AuditedLab,
  files: SourceFiles,
  tests: readonly string[],
): Promise<string[]> {
  if (tests.length === 0) return [];

  const asserted = new Set<string>();
  await runObserved(lab, {
    files,
    start: { only: withEarlierTests(lab, tests) },
    observe: (test) => ({
      createSimulation: (options, create) => create(options),
      watchSearch: (_plan, search) => search(),
      noteNoAssertion: () => {},
      noteAssertion: () => void asserted.add(test),
    }),
  });
  return tests.filter((id) => !asserted.has(id));
}

/** A Vitest file runs its earlier tests anyway, and their assertions must not count for a later one. */
function withEarlierTests({ manifest: { tests } }: AuditedLab, ids: readonly string[]): string[] {
  return tests
    .filter(({ group }, index) =>
      tests.slice(index).some((later) => later.group === group && ids.includes(later.id)),
    )
    .map(({ id }) => id);
}

/**
 * Looks for a gap in the solution that skips a test's assertions, and that no other test of the stage notices.
 * @param suspects tests of the stage whose assertions the solution reaches, and empty functions do not
 * @returns a line for each test that has such a gap
 */
export async function findSkippedAssertions(
  lab: LabSources,
  audited: AuditedLab,
  { stageTests, suspects }: Record<"stageTests" | "suspects", readonly string[]>,
  listPassed: ListPassed,
): Promise<string[]> {
  const gaps = new Map<string, string>();

  for (const { missing, files } of listGaps(lab)) {
    const open = suspects.filter((id) => !gaps.has(id));
    if (open.length === 0) break;

    const passed = await listPassed(files);
    if (!stageTests.every((id) => passed.has(id))) continue;
    for (const id of await listUnasserted(audited, files, open)) gaps.set(id, missing);
  }

  return suspects
    .filter((id) => gaps.has(id))
    .map(
      (id) =>
        `${namePlace(audited, id)}: Without ${gaps.get(id)}, this test reaches no assertion, and its stage still passes. Add an assertion that always runs, such as one that the callback was called or the error was thrown.`,
    );
}
