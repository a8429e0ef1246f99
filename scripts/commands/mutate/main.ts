/** Exit code: 0 if the lab's survivors.txt explains all changes that pass, 1 if not, 2 if the lab could not be tested. */
import path from "node:path";
import { openProblemFiles } from "@/lib/contract/open-problem";
import { labIds, labSources } from "@/lib/lab-folder/sources";
import { BuildFailed, ensureLabsBuilt, readManifest, root } from "../../shared/built-labs";
import { changesOf, withLaterStages } from "../../shared/mutations/changes";
import { findCatcher, mutationReport, showProgress } from "./report";
import { judgeAll, loadOutcomes, saveOutcomes } from "./run";
import { parseSurvivors, readSurvivors } from "../../shared/mutations/survivors";

const buildDir = path.join(root, "build");

export default async function main(labs: string[], { survivors = false }): Promise<void> {
  const known = labIds(root);
  const unknown = labs.find((id) => !known.includes(id));
  if (unknown !== undefined) refuse(`There is no lab "${unknown}". Labs: ${known.join(", ")}.`);

  try {
    await ensureLabsBuilt(labs);
  } catch (error) {
    if (!(error instanceof BuildFailed)) throw error;
    refuse(`The labs could not be built:\n${error.output}`);
  }
  for (const id of labs) if (!(await mutate(id, survivors))) process.exitCode = 1;
}

async function mutate(id: string, survivorsOnly: boolean): Promise<boolean> {
  const manifest = readManifest(id) ?? refuse(`The manifest of ${id} is missing from build/labs.`);
  const lab = labSources(path.join(root, "labs", id), manifest);
  const all = withLaterStages(manifest, lab.solution, changesOf(lab, openProblemFiles(manifest)));
  const list = readSurvivors(lab.folder, all) ?? parseSurvivors("", all);
  const earlier = loadOutcomes(buildDir, id);
  const changes = all.filter(
    (change) =>
      !survivorsOnly ||
      list.entries.has(change.id) ||
      findCatcher(manifest, change, earlier[change.id]) !== "own-stage",
  );
  const judged =
    (await judgeAll({
      manifest,
      solution: lab.solution,
      buildDir,
      changes,
      earlier,
      onProgress: (done) => showProgress(process.stderr, id, done, changes.length),
    })) ??
    refuse(`The reference of ${id} fails. To see why: npm run grade -- ${id} labs/${id}/solution`);
  const outcomes = { ...earlier, ...judged };
  saveOutcomes(buildDir, id, outcomes);
  const { lines, ok } = mutationReport(manifest, all, outcomes, list);
  process.stdout.write(`${lines.join("\n")}\n`);
  return ok;
}

function refuse(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}
