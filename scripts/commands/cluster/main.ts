/** `npm run cluster`: the capstone's cluster for real clients. Exit code 1: a mission failed. 2: it couldn't run. */
import { setImmediate as drain } from "node:timers/promises";
import type { SessionOptions } from "@/cluster/session/session";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { Player } from "@/cluster/session/player";
import { messageOf } from "@/lib/contract/message-of";
import { hasBug } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { language as locale } from "../../cli/language";
import { typedPath } from "../../shared/typed-path";
import { readClusterBundle } from "../../shared/cluster/built";
import { openLink } from "./link";
import { findMissions, listMissions, openMission } from "./mission";
import { PartsFolder } from "../../shared/cluster/parts-folder";
import { serve } from "./serve";
import { clusterMessages } from "./messages";
import { buildCluster, BuildFailed } from "../../shared/built-labs";

interface Options {
  readonly parts?: string;
  readonly port: number;
  readonly nodes: number;
  readonly seed: number;
  readonly link?: string;
  /** `true` if it has no id. */
  readonly mission?: string | true;
  readonly missions?: boolean;
}

export default async function main(flags: Options): Promise<void> {
  try {
    await start(flags);
  } catch (error) {
    console.error(error instanceof BuildFailed ? error.output : messageOf(error));
    process.exit(2);
  }
}

async function start(flags: Options): Promise<void> {
  const { port, nodes, seed } = flags;
  const words = clusterMessages[locale];
  if (flags.mission === true) return console.log(await listMissions(locale));
  const mission =
    flags.mission === undefined ? undefined : await openMission(flags.mission, locale);
  const link = flags.link === undefined ? undefined : await openLink(flags.link, locale);

  await buildCluster();
  const partsPath = flags.parts && typedPath(flags.parts);
  const folder = partsPath ? new PartsFolder(partsPath, locale) : undefined;
  const { changed = [], problems = [] } = folder?.refresh() ?? {};
  if (problems.length > 0) throw new Error(problems.join("\n"));
  if (partsPath && changed.length === 0)
    throw new Error(words.noParts(partsPath, swappableParts.map(({ lab }) => lab).join(", ")));
  if (partsPath || !mission) console.log(words.parts(folder?.describe() ?? ""));

  // A promise that a student's part forgot about must not end the cluster.
  process.on("unhandledRejection", (reason) => console.error(reason));
  const options = {
    kit: readClusterBundle(),
    drain: () => drain(),
    seed,
    locale,
    replacements: { ...folder?.replacements },
  };
  await (flags.missions
    ? playMissions(options, seed)
    : serve({ ...options, nodes }, port, folder, link ?? { mission }));
}

async function playMissions(options: SessionOptions, seed: number): Promise<void> {
  for (const parts of await findMissions(() => true)) {
    // A mission with a bug runs the references.
    if (parts.mission.kind !== "mission" || hasBug(parts.mission)) continue;
    const mission = variantOf(parts.mission, seed);
    const player = await Player.start(options, mission);
    await player.solve(parts.answer);
    const { transcript } = player;
    const { reached, broken } = player.attempt.grade;
    const missed = broken === undefined ? mission.goals[reached] : mission.rules[broken];
    console.log(`${missed ? "✗" : "✓"} ${mission.title[locale]}`);
    if (!missed) continue;
    console.log(`  ✗ ${missed.text[locale]}\n${transcript.replace(/^/gm, "    ")}`);
    process.exitCode = 1;
  }
}
