/** Builds what the capstone's cluster runs on: build/cluster for `npm run cluster`, public/_reconcile/cluster for the page, and the server's replay. */
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import * as api from "@reconcile/api";
import { build } from "esbuild";
import { swappableParts } from "@/labs/capstone/live/swappable-parts";
import type { CompiledFor } from "@/lib/grader/compile";
import { engineName } from "@/lib/grader/engine/name";
import { headOf } from "@/lib/grader/mutant";
import { compilerDigest, digest, writeWhole } from "@/lib/grader/publish/files";
import { labIds, readLab, type LabSources } from "../commands/check/sources";
import { buildKit, withoutOwnPrograms } from "../commands/cluster/kit";
import { patchOf } from "../commands/cluster/mission-bugs";
import { bundleReplay } from "../commands/cluster/replay";
import { root } from "../root.mjs";

function forCompiler({ definition: { id, files }, starter }: LabSources): [string, CompiledFor] {
  const given = files
    .filter((file) => file.readonly)
    .map((file) => [file.path, starter[file.path]]);
  return [id, { files, starter: Object.fromEntries(given), api: Object.keys(api) }];
}

// An instructor's own course may leave out the built-in labs.
const present = labIds(root);
const labs = await Promise.all(
  swappableParts.filter(({ lab }) => present.includes(lab)).map(({ lab }) => readLab(root, lab)),
);
const { outputFiles } = await build({
  entryPoints: [path.join(root, "labs/capstone/live/worker.ts")],
  bundle: true,
  minify: true,
  write: false,
  format: "iife",
  target: "es2022",
  charset: "utf8",
  logLevel: "error",
  plugins: [withoutOwnPrograms],
});
const worker = outputFiles[0]?.text ?? "";
const contents = await buildKit(root, labs);
const kit = { ...contents, version: digest(JSON.stringify(contents), worker) };
const data = {
  "kit.json": JSON.stringify(kit),
  "labs.json": JSON.stringify(Object.fromEntries(labs.map(forCompiler))),
};
// The source editor applies a bug to the reference. The patch's header would explain the mistake.
const patches = Object.keys(kit.bugs).map((bug) => {
  const text = readFileSync(path.join(root, patchOf(bug)), "utf8");
  return [bug, text.slice(headOf(text).length)];
});
const served = {
  ...data,
  "bugs.json": JSON.stringify(Object.fromEntries(patches)),
  "worker.js": worker,
};
const version = digest(...Object.values(served));

const published = path.join(root, "public/_reconcile/cluster");
rmSync(published, { recursive: true, force: true });
for (const [name, text] of Object.entries(served))
  writeWhole(path.join(published, version, name), text);
for (const [name, text] of Object.entries({ ...data, version, "kit-version": kit.version }))
  writeWhole(path.join(root, "build/cluster", name), text);

// Beside the grader's process, which can't read build/cluster.
const replay = await bundleReplay(root, kit);
writeWhole(path.join(root, "build/grader/replay.js"), replay);
writeWhole(
  path.join(root, "build/cluster/replay-version"),
  digest(replay, data["labs.json"], compilerDigest(root), engineName),
);
