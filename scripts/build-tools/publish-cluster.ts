import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { publishedPath, referenceOf } from "@/cluster/tools/why/source-files";
import { engineName } from "@/lib/grader/engine/name";
import { digest, writeFileAtomic } from "@/lib/files";
import { compilerDigest } from "@/lib/grader/publish/tool-digests";
import { changesBetween } from "@/lib/lab-folder/changes";
import type { LabSources } from "@/lib/lab-folder/sources";
import { version as release } from "@/package.json";
import { root as platform } from "../launcher/root.mjs";
import { countedBundle } from "./cluster/counted-bundle";
import { bundleReplay } from "./cluster/replay";

interface BuiltCluster {
  readonly contents: Omit<ClusterBundle, "version">;
  /** The text of labs.json, which tells the compiler about each lab that has a part in the cluster. */
  readonly labs: string;
  /** The sources of those labs. */
  readonly parts: readonly LabSources[];
  readonly worker: string;
  /** The worker of the finale's page. */
  readonly finale: string;
}

/** The files whose lines `why` can name. A reference is left out, because the site's policy decides who reads it. */
function writersSources({ table }: ClusterBundle): Record<string, string> {
  const files = Object.keys(table)
    .filter((id) => table[id]!.lines)
    .map((id) => `${id}.ts`)
    .filter((file) => !referenceOf(file));
  return Object.fromEntries(
    files.map((file) => [publishedPath(file), readFileSync(path.join(platform, file), "utf8")]),
  );
}

/** The starter of a lab's editable files, with which the page and the commands compare a student's code. */
function starterFile({ definition, starter }: LabSources): [name: string, text: string] {
  const editable = definition.files.filter((file) => !file.readonly);
  const texts = Object.fromEntries(editable.map((file) => [file.path, starter[file.path]]));
  return [`starters/${definition.id}.json`, JSON.stringify(texts)];
}

/** The changes by which the source editor puts each mission's bug into the reference. */
function bugChanges({ bugs }: ClusterBundle, parts: readonly LabSources[]): object {
  const entries = parts.flatMap(({ definition, solution, mutants }) =>
    mutants
      .map(({ name, files }) => ({ bug: `${definition.id}/${name}`, files }))
      .filter(({ bug }) => bug in bugs)
      .map(({ bug, files }) => [bug, changesBetween(solution, files)] as const),
  );

  return Object.fromEntries(entries);
}

/** Writes build/cluster for the commands, public/_reconcile/cluster for the page, and the server's replay. */
export async function publishCluster(
  root: string,
  { contents, labs, parts, worker, finale }: BuiltCluster,
): Promise<void> {
  const bundle = { ...contents, version: digest(JSON.stringify(contents), worker) };
  const data = {
    "kit.json": JSON.stringify(bundle),
    "labs.json": labs,
    "worker.js": worker,
    "finale.js": finale,
    ...Object.fromEntries(parts.map(starterFile)),
  };
  const served = { ...data, ...writersSources(bundle) };
  const version = digest(...Object.values(served));

  const published = path.join(root, "public/_reconcile/cluster");
  rmSync(published, { recursive: true, force: true });
  for (const [name, text] of Object.entries(served))
    writeFileAtomic(path.join(published, version, name), text);
  const versions = {
    version,
    "kit-version": bundle.version,
    "engine-version": digest(release, worker, finale),
  };
  // These quote the reference, so only a solution's route sends them.
  const bugs = { "bugs.json": JSON.stringify(bugChanges(bundle, parts)) };
  for (const [name, text] of Object.entries({ ...data, ...versions, ...bugs }))
    writeFileAtomic(path.join(root, "build/cluster", name), text);

  // Beside the grader's process, which can't read build/cluster.
  const replay = await bundleReplay(root, bundle);
  writeFileAtomic(path.join(root, "build/grader/replay.js"), replay);
  writeFileAtomic(path.join(root, "build/grader/replay.counted.js"), countedBundle(replay));
  writeFileAtomic(
    path.join(root, "build/cluster/replay-version"),
    digest(replay, labs, compilerDigest(root), engineName),
  );
}
