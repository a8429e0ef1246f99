import { setImmediate as drain } from "node:timers/promises";
import { messageOf } from "@/labs/world/printers/format";
import { chineseAdvice } from "@/lib/content/check/advice-zh";
import { formatIssue } from "@/lib/content/check/issue";
import { digest } from "@/lib/grader/publish/files";
import { sourceDigests } from "../../build-tools/source-digests";
import { buildCluster, canBuild, root } from "../built-labs";
import { builtKit } from "../cluster/built";
import type { LoadedMission } from "../mission/load";
import { proveMission } from "../mission/prove";
import { finding, type Finding } from "./finding";
import { PassedBefore } from "./passed-before";
import type { Tally } from "./tally";

/** The code of the check. The kit's version covers the cluster and the runner. */
const checker = ["scripts/commands/mission", "labs/capstone/missions/player.ts"];

/** @throws BuildFailed */
export async function checkMissions(
  missions: readonly LoadedMission[],
  tally: Tally,
): Promise<void> {
  await buildCluster();
  const kit = builtKit();
  const common = canBuild ? digest(kit.version, process.version, sourceDigests(root)(checker)) : "";
  const digestOf = (id: string) => {
    const loaded = missions.find((one) => one.id === id);
    if (!loaded?.ok) return "";
    const { mission, answer } = loaded.value;
    const commands = JSON.stringify(answer, (key, value: unknown) =>
      key === "debrief" ? undefined : value,
    );
    return digest(common, mission.version, commands);
  };
  const before = canBuild ? new PassedBefore(root, { name: "_missions", digestOf }) : undefined;
  for (const loaded of missions) {
    if (!tally.isDue(loaded.id, before)) continue;
    const findings: Promise<Finding[]> = loaded.ok
      ? proveMission({ kit, drain: () => drain() }, loaded.value).catch((error: unknown) => [
          finding("it can be played", messageOf(error)),
        ])
      : Promise.resolve(
          loaded.issues.map((issue) =>
            finding("its files are valid", formatIssue(issue), chineseAdvice[issue.code]),
          ),
        );
    await tally.report(loaded.id, findings, before);
  }
}
