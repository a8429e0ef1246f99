/**
 * Records how each mutant fails, so that a browser can recognize the mistake in a student's run.
 * Only a fingerprint and the description are published. Needs build/labs.
 */
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import type { LabManifest } from "@/lib/contract/lab";
import { labFiles } from "@/lib/grader/browser/lab-files";
import { digest, readText, writeWhole } from "@/lib/grader/publish/files";
import { labIds, labSources } from "../commands/check/sources";
import { knownMistakes } from "./known-mistakes";
import { isOwnLab, root } from "./project";

const buildDir = path.join(root, "build");
const recipe = ["scripts/build-tools/known-mistakes.ts", "lib/contract/known-mistakes.ts"].map(
  (file) => readText(path.join(root, file)) ?? "",
);

async function publish(id: string): Promise<void> {
  const manifest = JSON.parse(
    readText(path.join(buildDir, "labs", id, "manifest.json")) ?? "",
  ) as LabManifest;
  const lab = labSources(path.join(root, "labs", id), manifest);
  const inputs = digest(
    ...recipe,
    JSON.stringify([manifest.version, lab.starter, lab.solution, lab.mutants]),
  );
  const record = path.join(buildDir, "mistakes", id);
  const name = labFiles.mistakes(manifest.version);
  const target = path.join(root, "public", "_reconcile", "labs", id, name);
  if (readText(record) === inputs && readText(target) !== undefined) return;
  writeWhole(target, JSON.stringify(await knownMistakes(lab, manifest, buildDir)));
  writeWhole(record, inputs);
}

const named = process.argv.slice(2);
await pLimit(Math.min(availableParallelism(), 4)).map(
  named.length > 0 ? named : labIds(root).filter(isOwnLab),
  publish,
);
