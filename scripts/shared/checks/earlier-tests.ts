import type { SourceFiles } from "@/lib/contract/report";
import { applyMutant, type Mutant } from "@/lib/grader/mutant";
import type { TrustedGrader } from "@/lib/grader/trusted/grader";

/**
 * Returns a function that tells whether a mutant passes every test before the one that it names.
 *
 * Tests are deterministic, and each one loads the modules afresh. So a test that the reference
 * passes without loading any of the mutant's files would make the very same run, and is not repeated.
 *
 * @param tests the ids of the visible tests, in order
 */
export function earlierTestsCheck(
  solution: SourceFiles,
  tests: readonly string[],
  trusted: TrustedGrader,
): (mutant: Pick<Mutant, "killedBy" | "files">) => Promise<boolean> {
  const loadedByReference = trusted.filesLoaded(solution, tests);
  return async (mutant) => {
    const loaded = await loadedByReference;
    const only = tests.slice(0, tests.indexOf(mutant.killedBy)).filter((test) => {
      const files = loaded.get(test);
      // In a Vitest file, the later tests use the modules that the first one has loaded.
      return !files?.size || Object.keys(mutant.files).some((file) => files.has(file));
    });
    if (only.length === 0) return true;
    const files = applyMutant(solution, mutant);
    const report = await trusted.grade(files, { seed: 1, only, failFast: true });
    const passed = report?.tests.filter(({ status }) => status === "passed");
    return passed?.length === only.length;
  };
}
