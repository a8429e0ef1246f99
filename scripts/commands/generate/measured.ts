import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { Sandbox } from "@/lib/grader/engine/engine";
import { gradeHere } from "@/lib/grader/publish/publish-lab";
import { costProblem, countedSeeds } from "../../shared/checks/grades";
import { isBuiltInLab, recordedCostProblem } from "../../shared/checks/recorded-cost";

/** The measurement ignores the lab's own fuel limit, which may be far too low. */
const generousFuel = { reference: 0, limit: 1_000_000 };

/**
 * Brings the fields of a lab.ts up to date that follow from its tests: `startsAt` and `referenceFuel`. A value that
 * is close enough stays as it is.
 *
 * @param manifest built from `source`
 * @returns the new text, and why the cost could not be measured, if it could not
 */
export async function measuredLab(
  source: string,
  manifest: LabManifest,
  solution: SourceFiles,
  engine: Sandbox,
): Promise<{ source: string; problem?: string }> {
  const visible = manifest.tests.filter(({ hidden }) => !hidden).map(({ id }) => id);
  if (visible.length > 0 && !visible.includes(manifest.startsAt)) {
    source = source.replace(
      /\bstartsAt: *(["']).*?\1/,
      () => `startsAt: ${JSON.stringify(visible[0])}`,
    );
  }

  let highestFuel = 0;
  for (const seed of countedSeeds) {
    const { verdict, stop, tests, fuel } = await gradeHere(
      engine,
      { ...manifest, fuel: generousFuel },
      solution,
      seed,
    );
    if (verdict !== "passed") {
      const where = stop?.code ?? tests.find(({ status }) => status === "failed")?.id;
      return { source, problem: `the solution does not pass (${where})` };
    }
    highestFuel = Math.max(highestFuel, fuel);
  }
  const problemWith = isBuiltInLab(manifest.id) ? recordedCostProblem : costProblem;
  if (problemWith(manifest.referenceFuel, highestFuel) === undefined) return { source };
  const field = `referenceFuel: ${highestFuel}`;
  return {
    source:
      manifest.referenceFuel === undefined
        ? source.replace(/^( *)startsAt:.*\n/m, `$&$1${field},\n`)
        : source.replace(/\breferenceFuel: *[\d_]+/, field),
  };
}
