import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Config } from "prettier";
import * as babel from "prettier/plugins/babel";
import * as estree from "prettier/plugins/estree";
import { format } from "prettier/standalone";
import prettierConfig from "@/.prettierrc.json" with { type: "json" };
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { readUtf8 } from "@/lib/files";
import type { Sandbox } from "@/lib/grader/engine/engine";
import { fuelLimit } from "@/lib/grader/publish/fuel-limit";
import { gradeHere } from "@/lib/grader/publish/publish-lab";
import { builtEngine } from "../../build-tools/built-engine";
import { isBuiltInLab } from "../../shared/checks/recorded-cost";
import { labSources } from "@/lib/lab-folder/sources";
import { ensureLabsBuilt, readManifest, root } from "../../shared/built-labs";
import { measureStages } from "../../shared/stage-size/stage-sizes";
import { withFuelLimit } from "./fuel-limit";
import { measuredLab } from "./measured";
import { describeSizes, withMinutes } from "./minutes";
import { measureUnneededFiles, withUnneededFiles } from "./unneeded-files";

const { overrides: _overrides, ...style } = prettierConfig;
const options: Config = { ...style, parser: "babel-ts", plugins: [babel, estree] };

/** Formats a lab's code as `npm run format` does. Mutants are made of formatted code, or they stop fitting later. */
export async function formatLab(id: string): Promise<void> {
  const folder = path.join(root, "labs", id);
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    if (!/\.tsx?$/.test(name)) continue;
    const filepath = path.join(folder, name);
    const text = readUtf8(filepath);
    // The build reports a syntax error, and says where it is.
    const formatted = await format(text, { ...options, filepath }).catch(() => text);
    if (formatted !== text) write(filepath, formatted, "formatted");
  }
}

/**
 * Builds the labs and writes what their tests say into each lab.ts.
 * @param keepLimits whether a lab that has become cheaper keeps its fuel limit, so that solutions
 *   that passed before still do. A built-in lab always keeps it.
 * @returns whether all could be measured
 * @throws BuildFailed
 */
export async function measureLabs(ids: readonly string[], keepLimits = false): Promise<boolean> {
  await ensureLabsBuilt(ids);
  let all = true;
  for (const id of ids) {
    const folder = path.join(root, "labs", id);
    const manifest = readManifest(id)!;
    const bundle = readFileSync(
      path.join(root, "build", "labs", id, manifest.bundles.full),
      "utf8",
    );
    const before = readUtf8(path.join(folder, "lab.ts"));
    const { solution } = labSources(folder, manifest);
    const engine = await builtEngine(bundle);
    const { source, problem } = await measuredLab(before, manifest, solution, engine);
    if (source !== before) {
      const cost = Number(/\breferenceFuel: *([\d_]+)/.exec(source)?.[1]?.replaceAll("_", ""));
      const { limit } = manifest.fuel;
      const keepsLimit = keepLimits || isBuiltInLab(id);
      const lowersLimit = keepsLimit && fuelLimit(cost) < limit && manifest.limits?.fuel !== limit;
      const text = lowersLimit ? withFuelLimit(source, limit) : source;
      write(path.join(folder, "lab.ts"), text, "updated");
    }
    if (isBuiltInLab(id)) await writeStageFacts(folder, manifest, engine);
    if (problem === undefined) continue;
    console.error(
      `labs/${id}: ${problem}, so its cost was not measured. To see why: npm run grade -- ${id} labs/${id}/solution`,
    );
    all = false;
  }
  return all;
}

/** Writes the minutes of a built-in lab's stages, and the files that they don't need. */
async function writeStageFacts(
  folder: string,
  manifest: LabManifest,
  engine: Sandbox,
): Promise<void> {
  const sources = labSources(folder, manifest);
  const sizes = measureStages(manifest, sources);
  console.log(`${manifest.id}\n${describeSizes(sizes)}`);

  const grade = (files: SourceFiles) => gradeHere(engine, manifest, files, 1);
  const notNeededBy = await measureUnneededFiles(manifest, sources.solution, grade);

  const filepath = path.join(folder, "lab.ts");
  const before = readUtf8(filepath);
  const source = withUnneededFiles(withMinutes(before, manifest.stages, sizes), notNeededBy);
  const text = await format(source, { ...options, filepath });
  if (text !== before) write(filepath, text, "updated");
}

function write(file: string, text: string, what: string): void {
  writeFileSync(file, text);
  console.log(`${path.relative(root, file)} ${what}`);
}
