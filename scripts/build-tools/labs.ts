/**
 * Builds the grader and the labs: build/grader (the server's child process) and build/labs/<id> (each lab's bundles and manifest). Only
 * changed parts are rebuilt. Solutions and hidden tests stay in build/, which no web server serves.
 */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { bundleChild } from "@/lib/grader/publish/bundle-child";
import { checkFileUseAcrossLabs } from "@/lib/grader/publish/exposure";
import { publishAll } from "@/lib/grader/publish/publish-all";
import { publishLab } from "@/lib/grader/publish/publish-lab";
import { writeBreakIt } from "./break-it";
import { builtEngine } from "./built-engine";
import { writeComparisons } from "./comparison";
import { course, isOwnLab, root } from "./project";
import { labIds } from "@/lib/lab-folder/ids";

const buildDir = path.join(root, "build");

/**
 * @param only the labs to build; all of them if empty
 * @throws LabError for a lab that cannot be published
 */
export async function buildLabs(only: readonly string[] = []): Promise<string[]> {
  const builtNames: string[] = [];
  if (!course && (await bundleChild(root, buildDir))) builtNames.push("grader/child.mjs");
  const labs = labIds(root);
  const wanted = (only.length > 0 ? only : labs).filter(isOwnLab);
  // esbuild bundles the next labs on other cores while this process reads the last one.
  const published = await publishAll(
    wanted,
    (id) =>
      publishLab({
        root,
        folder: path.join(root, "labs", id),
        buildDir,
        engineFor: builtEngine,
        isBuiltIn: builtInLabs.has(id),
        isOverridden: course !== undefined,
      }),
    availableParallelism(),
  );
  checkFileUseAcrossLabs(buildDir, wanted, labs);
  const rebuilt = published.filter(({ fresh }) => fresh).map(({ id }) => `labs/${id}`);
  builtNames.push(...rebuilt.sort());
  writeComparisons(root, wanted);
  await pLimit(availableParallelism()).map(wanted, (id) => writeBreakIt(root, id));
  const built = path.join(buildDir, "labs");
  for (const id of existsSync(built) ? readdirSync(built) : []) {
    if (!labs.includes(id)) rmSync(path.join(built, id), { recursive: true, force: true });
  }
  return builtNames;
}
