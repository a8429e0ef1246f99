/**
 * Records how each mutant fails, so that a browser can recognize the mistake in a student's run.
 * Only a fingerprint and the description are published. Needs build/labs.
 */
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import type { LabManifest } from "@/lib/contract/lab";
import { labFiles } from "@/lib/grader/browser/lab-files";
import { readText, writeFileAtomic } from "@/lib/files";
import { labIds, labSources } from "@/lib/lab-folder/sources";
import { failStep } from "./mistake-in-lab";
import { mutantRuns } from "./mutant-runs";
import { isOwnLab, root } from "./project";

const buildDir = path.join(root, "build");

async function publish(id: string): Promise<void> {
  const manifest = JSON.parse(
    readText(path.join(buildDir, "labs", id, "manifest.json")) ?? "",
  ) as LabManifest;
  const lab = labSources(path.join(root, "labs", id), manifest);
  const known = JSON.stringify((await mutantRuns(lab, manifest, buildDir)).known);
  const name = labFiles.mistakes(manifest.version);
  const target = path.join(root, "public", "_reconcile", "labs", id, name);
  if (readText(target) !== known) writeFileAtomic(target, known);
}

const named = process.argv.slice(2);
await pLimit(Math.min(availableParallelism(), 4))
  .map(named.length > 0 ? named : labIds(root).filter(isOwnLab), publish)
  .catch(failStep);
