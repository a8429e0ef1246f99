/** `npm run cluster`: the capstone's cluster for real clients. Exit code 1: a mission failed. 2: it couldn't run. */
import { existsSync } from "node:fs";
import { setImmediate as drain } from "node:timers/promises";
import { addOns } from "@/cluster/finale/add-ons";
import type { SessionOptions } from "@/cluster/session/session";
import { listAbsentParts } from "@/cluster/live/live-cluster";
import { linkedLabs } from "@/cluster/live/swappable-parts";
import { Player } from "@/cluster/session/player";
import { messageOf } from "@/lib/contract/message-of";
import { hasBug } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { language as locale } from "../../cli/language";
import { typedPath } from "../../shared/typed-path";
import { readClusterBundle } from "../../shared/cluster/built";
import { clusterSource } from "../../shared/cluster/cluster-source";
import { openLink } from "./link";
import { listMissions, loadSolution, openMission, orRefusal } from "./mission";
import { missionSource } from "./mission-source";
import { locatePart, PartsFolder } from "../../shared/cluster/parts-folder";
import { printRejections } from "./rejections";
import { serve } from "./serve";
import { clusterMessages } from "./messages";
import { BuildFailed } from "../../shared/built-labs";
import { Refusal } from "../../shared/student/messages";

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
    if (error instanceof Refusal) console.error(error.text[locale]);
    else console.error(error instanceof BuildFailed ? error.output : messageOf(error));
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

  await clusterSource.prepare(locale);
  const shape = (link?.mission ?? mission)?.mission.cluster ?? { nodes: link?.run.nodes ?? nodes };
  // An add-on's objects would change what a mission checks, and what a link replays.
  const isFree = !mission && !link && !flags.missions;
  const absent = [...listAbsentParts(shape), ...(isFree ? [] : addOns.map(({ lab }) => lab))];
  const folder = flags.parts ? openParts(typedPath(flags.parts), absent) : undefined;
  if (folder || !mission) console.log(words.parts(folder?.describe() ?? ""));

  printRejections(process, console.error);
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

/** @param absent the labs whose parts this cluster doesn't run */
function openParts(partsPath: string, absent: readonly string[]): PartsFolder {
  const words = clusterMessages[locale];
  const folder = new PartsFolder(partsPath, locale, (lab) =>
    absent.includes(lab) ? undefined : locatePart(partsPath, lab),
  );
  const { changed, problems } = folder.refresh();
  if (problems.length > 0) throw new Error(problems.join("\n"));

  const unused = absent.filter((lab) => existsSync(locatePart(partsPath, lab)));
  if (changed.length + unused.length === 0)
    throw new Error(words.noParts(partsPath, linkedLabs.join(", ")));
  for (const lab of unused) {
    const addOn = addOns.find((each) => each.lab === lab);
    console.log(addOn?.words[locale].absent ?? words.absent(lab));
  }
  return folder;
}

async function playMissions(options: SessionOptions, seed: number): Promise<void> {
  for (const { id, title } of await missionSource.list()) {
    const parts = await missionSource.open(id, locale);
    // A mission with a bug runs the references.
    if (!parts || hasBug(parts.mission)) continue;

    const answer = await orRefusal(loadSolution(parts));
    if (answer instanceof Refusal) {
      console.log(`– ${title[locale]}\n  ${answer.text[locale]}`);
      process.exitCode ||= 2;
      continue;
    }

    const mission = variantOf(parts.mission, seed);
    const player = await Player.start(options, mission);
    await player.solve(answer);
    const { transcript } = player;
    const { reached, broken } = player.attempt.grade;
    const missed = broken === undefined ? mission.goals[reached] : mission.rules[broken];
    console.log(`${missed ? "✗" : "✓"} ${mission.title[locale]}`);
    if (!missed) continue;
    console.log(`  ✗ ${missed.text[locale]}\n${transcript.replace(/^/gm, "    ")}`);
    process.exitCode = 1;
  }
}
