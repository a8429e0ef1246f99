import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { digest, readText } from "@/lib/files";
import { SavedValue } from "@/lib/files/saved-value";
import type { LabSources } from "@/lib/lab-folder/sources";
import { knownMistakes, type MutantRuns } from "./known-mistakes";

/** A change to these files invalidates the cache. */
const runnerSources = ["scripts/build-tools/known-mistakes.ts", "lib/contract/known-mistakes.ts"];

/**
 * How each mutant of a lab does on its test. The hints and the check both need that, so the
 * result is cached in build/mistakes.
 */
export async function mutantRuns(
  lab: LabSources,
  manifest: LabManifest,
  buildDir: string,
  { mayWrite = true } = {},
): Promise<MutantRuns> {
  const inputs = digest(
    ...runnerSources.map((file) => readText(path.join(buildDir, "..", file)) ?? ""),
    JSON.stringify([manifest.version, lab.starter, lab.solution, lab.mutants]),
  );
  const file = path.join(buildDir, "mistakes", `${manifest.id}.json`);
  const saved = new SavedValue<MutantRuns>(file, () => inputs);
  const cached = saved.read();
  if (cached) return cached;

  const runs = await knownMistakes(lab, manifest, buildDir);
  if (mayWrite) saved.write(runs);
  return runs;
}
