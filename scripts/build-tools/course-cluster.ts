/** Gives a course the platform's finished cluster, and adds the bugs that only the course's missions name. */
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LabManifest } from "@/lib/contract/lab";
import { copyTree } from "./copy-tree";
import { missionBugs } from "./cluster/mission-bugs";
import { root as platform } from "../launcher/root.mjs";
import { root } from "./project";

const read = (file: string) => readFileSync(path.join(platform, "build", file), "utf8");

rmSync(path.join(root, "public/_reconcile/cluster"), { recursive: true, force: true });
for (const name of ["build/cluster", "build/grader/replay.js", "build/grader/replay.counted.js"])
  copyTree(path.join(platform, name), path.join(root, name));

const { version: _version, ...contents } = JSON.parse(read("cluster/kit.json")) as ClusterBundle;
const added = [...missionBugs(root)].filter(([bug]) => !(bug in contents.bugs));
if (added.length > 0) {
  // These load the compilers, which most courses do not need here.
  const { labSources } = await import("@/lib/lab-folder/sources");
  const { compileBugs } = await import("./cluster/cluster-bundle");
  const { publishCluster } = await import("./publish-cluster");
  const labs = read("cluster/labs.json");
  const parts = Object.keys(JSON.parse(labs) as object).map((id) =>
    labSources(
      path.join(platform, "labs", id),
      JSON.parse(read(`labs/${id}/manifest.json`)) as LabManifest,
    ),
  );
  const bugs = { ...contents.bugs, ...(await compileBugs(root, added, parts)) };
  await publishCluster(root, {
    contents: { ...contents, bugs },
    labs,
    parts,
    worker: read("cluster/worker.js"),
    finale: read("cluster/finale.js"),
  });
}
