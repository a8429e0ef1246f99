/**
 * Builds the capstone's cluster: build/cluster for `npm run cluster`, public/_reconcile/cluster for
 * the page, and the server's replay.
 */
import path from "node:path";
import * as api from "@reconcile/api";
import { bundle } from "@/lib/config/bundle.mjs";
import { linkedLabs } from "@/cluster/live/swappable-parts";
import type { LabWithMilestone } from "@/lib/contract/partial-solution";
import type { CompiledFor } from "@/lib/grader/compile";
import { minifyBorrowed } from "@/lib/grader/publish/borrowed";
import { labIds, readLab, type LabSources } from "@/lib/lab-folder/sources";
import { buildClusterBundle, withoutOwnPrograms } from "./cluster/cluster-bundle";
import { root } from "../launcher/root.mjs";
import { publishCluster } from "./publish-cluster";

async function forCompiler(lab: LabSources): Promise<[string, CompiledFor & LabWithMilestone]> {
  const { definition, folder } = lab;
  const { starter } = await minifyBorrowed(root, folder, definition, lab.starter);
  const { id, stages, splitFrom, milestone } = definition;
  // A student can pass the lab with an open problem's file that does not compile. No part uses such
  // a file, so it counts as given.
  const files = definition.files.map((file) =>
    file.stage === undefined || file.stage in stages ? file : { ...file, readonly: true },
  );
  const given = files
    .filter((file) => file.readonly)
    .map((file) => [file.path, starter[file.path]]);
  const groups = Object.keys(stages).map((stage) => ({ id: stage, splitFrom: splitFrom?.[stage] }));
  const compiled = { files, starter: Object.fromEntries(given), api: Object.keys(api) };
  return [id, { ...compiled, groups, milestoneStage: milestone?.stage }];
}

async function bundleWorker(entry: string): Promise<string> {
  const { outputFiles } = await bundle({
    entryPoints: [path.join(root, entry)],
    bundle: true,
    minify: true,
    write: false,
    format: "iife",
    target: "es2022",
    charset: "utf8",
    logLevel: "error",
    plugins: [withoutOwnPrograms],
  });
  return outputFiles[0]?.text ?? "";
}

// An instructor's own course may leave out the built-in labs.
const present = labIds(root);
const labs = await Promise.all(
  linkedLabs.filter((lab) => present.includes(lab)).map((lab) => readLab(root, lab)),
);
await publishCluster(root, {
  contents: await buildClusterBundle(root, labs),
  labs: JSON.stringify(Object.fromEntries(await Promise.all(labs.map(forCompiler)))),
  parts: labs,
  worker: await bundleWorker("cluster/session/worker/worker.ts"),
  finale: await bundleWorker("cluster/finale/worker.ts"),
});
