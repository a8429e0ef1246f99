// @isolated: `pumpTests` keeps listening for unhandled rejections, which hides them from Vitest.
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { labSources } from "@/lib/lab-folder/sources";
import { ensureLabsBuilt, readManifest, root } from "@/scripts/shared/built-labs";
import { applyMutant } from "../mutant";
import { type BundledLab, inspectInV8 } from "./testing/inspect";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

await ensureLabsBuilt();

it.each(builtInLabIds)("looking changes no result of %s, or of a mutant", async (id) => {
  const manifest = readManifest(id) as LabManifest;
  const bundle = readFileSync(path.join(root, "build/labs", id, manifest.bundles.visible), "utf8");
  const lab = { manifest, bundle };
  const { solution, mutants } = labSources(path.join(root, "labs", id), manifest);
  const mutant = mutants[0]!;
  const visible = manifest.tests.filter(({ hidden }) => !hidden).map((test) => test.id);

  expect(await compareRuns(lab, solution, visible, 0)).toEqual(visible.map(() => "passed"));
  // The labs take turns, so that hot, ordinary and cold sites are all watched in a failing test.
  const rank = (builtInLabIds.indexOf(id) % 3) / 3;
  const faulty = applyMutant(solution, mutant);
  expect(await compareRuns(lab, faulty, [mutant.killedBy], rank)).toEqual(["failed"]);
});

/**
 * Watches a site that the last test visits. The report must equal that of a run without probes,
 * with its traces, their digest and the number of loop iterations.
 * @param rank the share of the visited sites that are hotter than the watched one
 * @returns the statuses of the tests
 */
async function compareRuns(
  lab: BundledLab,
  files: SourceFiles,
  only: readonly string[],
  rank: number,
): Promise<string[]> {
  const plain = await inspectInV8(lab, files, { only, withoutProbes: true });
  const { sites, totals } = await inspectInV8(lab, files, { only: only.slice(-1) });
  const watches = sites
    .map(({ id }, index) => ({ site: id, total: totals.visits[index] ?? 0 }))
    .filter(({ total }) => total > 0)
    .sort((a, b) => b.total - a.total);
  const watch = watches[Math.floor(rank * watches.length)]!;
  const { report, iterations, observations } = await inspectInV8(lab, files, { only, watch });
  expect(report, watch.site).toEqual(plain.report);
  expect(iterations, watch.site).toBe(plain.iterations);
  expect(observations.findLast((each) => each.type === "visit")?.number).toBe(watch.total);
  return plain.report.tests.filter(({ id }) => only.includes(id)).map(({ status }) => status);
}
