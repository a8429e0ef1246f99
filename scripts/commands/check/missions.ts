import { chineseAdvice } from "@/lib/content/issues/advice-zh";
import { formatIssue } from "@/lib/content/issues/issue";
import { digest } from "@/lib/files";
import { sourceDigests } from "../../build-tools/source-digests";
import { buildCluster, canBuild, root } from "../../shared/built-labs";
import { readClusterBundle } from "../../shared/cluster/built";
import type { LoadedMission } from "../../shared/missions/load";
import { startProvers } from "../../shared/missions/provers";
import type { Depth } from "../../shared/checks/depth";
import { finding } from "../../shared/checks/finding";
import { PassedBefore } from "../../shared/checks/passed-before";
import type { Tally } from "./tally";

/** The code of the check. The cluster bundle's version covers the cluster and the runner. */
const checkerSources = ["scripts/commands/check", "scripts/shared", "cluster/session/player.ts"];

/** @throws BuildFailed */
export async function checkMissions(
  missions: readonly LoadedMission[],
  depthOf: (id: string) => Depth,
  tally: Tally,
): Promise<void> {
  await buildCluster();
  const bundle = readClusterBundle();
  const sharedDigest = canBuild
    ? digest(bundle.version, process.version, sourceDigests(root)(checkerSources))
    : "";
  const digestOf = (id: string) => {
    const loaded = missions.find((one) => one.id === id);
    if (!loaded?.ok) return "";
    const { mission, answer } = loaded.value;
    const commands = JSON.stringify(answer, (key, value: unknown) =>
      key === "debrief" ? undefined : value,
    );
    // The version leaves out the evidence.
    return digest(
      sharedDigest,
      mission.version,
      commands,
      JSON.stringify(mission.possibleCauses ?? []),
    );
  };
  const passedBefore = canBuild
    ? new PassedBefore(root, { name: "_missions", digestOf }, depthOf)
    : undefined;
  const due = missions.filter(({ id }) => tally.isDue(id, passedBefore));
  const provers = startProvers(due.length);
  const checks = due.map((loaded) => ({
    id: loaded.id,
    findings: loaded.ok
      ? provers.prove({ playable: loaded.value, depth: depthOf(loaded.id) })
      : Promise.resolve(
          loaded.issues.map((issue) =>
            finding("its files are valid", formatIssue(issue), chineseAdvice[issue.code]),
          ),
        ),
  }));
  try {
    for (const { id, findings } of checks) await tally.report(id, findings, passedBefore);
  } finally {
    provers.close();
  }
}
