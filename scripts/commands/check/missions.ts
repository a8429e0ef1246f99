import { chineseAdvice } from "@/lib/content/issues/advice-zh";
import { formatIssue } from "@/lib/content/issues/issue";
import { digest } from "@/lib/files";
import { platformRecord } from "@/lib/grader/publish/tool-digests";
import { sourceDigests } from "../../build-tools/source-digests";
import { buildCluster, canBuild, root } from "../../shared/built-labs";
import { readClusterBundle } from "../../shared/cluster/built";
import type { LoadedMission } from "../../shared/missions/load";
import { startProvers } from "../../shared/missions/provers";
import type { Depth } from "../../shared/checks/depth";
import { finding, type Finding } from "../../shared/checks/finding";
import { PassedBefore } from "../../shared/checks/passed-before";
import type { Tally } from "./tally";

/** The code of the check. The cluster bundle's version covers the cluster and the runner. */
const checkerSources = [
  "scripts/commands/check",
  "scripts/shared",
  "cluster/session/player.ts",
  platformRecord,
];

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
    ? new PassedBefore<readonly Finding[]>(root, { name: "_missions", digestOf }, depthOf)
    : undefined;
  const ids = missions.map(({ id }) => id);
  await tally.reportAll(ids, passedBefore, async (due) => {
    const provers = startProvers(due.length);
    const check = async (loaded: LoadedMission): Promise<readonly Finding[]> =>
      loaded.ok
        ? provers.prove({ playable: loaded.value, depth: depthOf(loaded.id) })
        : loaded.issues.map((issue) =>
            finding("its files are valid", formatIssue(issue), chineseAdvice[issue.code]),
          );
    const checks = missions
      .filter(({ id }) => due.includes(id))
      .map((loaded) => [loaded.id, check(loaded)] as const);
    return { findings: new Map(checks), close: () => provers.close() };
  });
}
