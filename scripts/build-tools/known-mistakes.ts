import { fingerprint, type KnownMistake } from "@/lib/contract/known-mistakes";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { mistakeText, applyMutant } from "@/lib/grader/mutant";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import type { LabSources } from "@/lib/lab-folder/sources";

export interface MutantRuns {
  /** The failures by which a browser recognizes a mistake. */
  readonly known: KnownMistake[];
  /** The names of the mutants that failed their test. */
  readonly caught: string[];
  /** Whether the starter has failed one of those tests too. */
  readonly starterFails: boolean;
}

/** Runs each mutant against the one test that must catch it, which takes a few milliseconds. */
export async function knownMistakes(
  lab: Pick<LabSources, "starter" | "solution" | "mutants">,
  manifest: LabManifest,
  buildDir: string,
): Promise<MutantRuns> {
  const grader = new TrustedGrader(manifest, buildDir);
  const howItFails = async (files: SourceFiles, test: string) => {
    const report = await grader.grade(files, { seed: 1, only: [test], failFast: true });
    const failure = report?.tests.find(({ id }) => id === test)?.failure;
    return failure && fingerprint(failure);
  };
  const visible = manifest.tests.filter(({ hidden }) => !hidden).map(({ id }) => id);
  const known: KnownMistake[] = [];
  const caught: string[] = [];
  let starterFails = false;
  try {
    for (const test of visible) {
      const mutants = lab.mutants.filter(({ killedBy }) => killedBy === test);
      // Code that is not written yet is not a mistake.
      const unwritten = mutants.length > 0 ? await howItFails(lab.starter, test) : undefined;
      starterFails ||= unwritten !== undefined;
      for (const mutant of mutants) {
        const found = await howItFails(applyMutant(lab.solution, mutant), test);
        if (found === undefined) continue;
        caught.push(mutant.name);
        if (found !== unwritten)
          known.push({ test, fingerprint: found, description: mistakeText(mutant) });
      }
    }
  } finally {
    await grader.close();
  }
  return { known, caught, starterFails };
}
