/** `npm run cluster`: the capstone's cluster for real clients. Exit code 1: a mission failed. 2: it couldn't run. */
import path from "node:path";
import { setImmediate as drain } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { SessionOptions } from "@/cluster/session/session";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { Player } from "@/cluster/session/player";
import { messageOf } from "@/lib/contract/message-of";
import { formatIssue } from "@/lib/content/check/issue";
import { hasBug } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { isLocale } from "@/lib/i18n/locales";
import { builtKit } from "../../shared/cluster/built";
import { openLink } from "./link";
import { PartsFolder } from "../../shared/cluster/parts-folder";
import { serve } from "./serve";
import { clusterMessages } from "./messages";
import { terminalLocale } from "../../shared/grading/messages";
import { buildCluster, BuildFailed, canBuild } from "../../shared/built-labs";

let locale = terminalLocale(process.env);

try {
  await main();
} catch (error) {
  console.error(error instanceof BuildFailed ? error.output : messageOf(error));
  if ((error as NodeJS.ErrnoException).code?.startsWith("ERR_PARSE_ARGS"))
    console.error(`\n${usage()}`);
  process.exit(2);
}

function usage(): string {
  return clusterMessages[locale].usage.replace(
    "npm run cluster --",
    canBuild ? "$&" : "npx --no-install reconcile cluster",
  );
}

async function main(): Promise<void> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    options: {
      parts: text,
      port: text,
      nodes: text,
      seed: text,
      lang: text,
      link: text,
      missions: { type: "boolean" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (values.lang && isLocale(values.lang)) locale = values.lang;
  const words = clusterMessages[locale];
  if (values.help) return console.log(usage());
  const number = (flag: "port" | "nodes" | "seed", usual: number, least: number, most: number) => {
    const value = Number(values[flag] ?? usual);
    if (!Number.isInteger(value) || value < least || value > most)
      throw new Error(words.badNumber(flag, least, most));
    return value;
  };
  const [port, nodes, seed] = [
    number("port", 8001, 0, 65_535),
    number("nodes", 3, 1, 1_000),
    number("seed", 1, 1, 999_999_999),
  ];

  if (values.link !== undefined && (values.seed ?? values.nodes ?? values.missions) !== undefined)
    throw new Error(words.link.conflict);
  const link = values.link === undefined ? undefined : await openLink(values.link, locale);

  await buildCluster();
  const at = values.parts && path.resolve(process.env.INIT_CWD ?? "", values.parts);
  const folder = at ? new PartsFolder(at, locale) : undefined;
  const { changed = [], problems = [] } = folder?.refresh() ?? {};
  if (problems.length > 0) throw new Error(problems.join("\n"));
  if (at && changed.length === 0)
    throw new Error(words.noParts(at, swappableParts.map(({ lab }) => lab).join(", ")));
  console.log(words.parts(changed.join(", ")));

  // A promise that a student's part forgot about must not end the cluster.
  process.on("unhandledRejection", (reason) => console.error(reason));
  const options = {
    kit: builtKit(),
    drain: () => drain(),
    seed,
    locale,
    replacements: { ...folder?.replacements },
  };
  await (values.missions
    ? playMissions(options, seed)
    : serve({ ...options, nodes }, port, folder, link));
}

async function playMissions(options: SessionOptions, seed: number): Promise<void> {
  const { loadMissions } = await import("../../shared/missions/load");
  for (const loaded of await loadMissions(() => true)) {
    if (!loaded.ok) throw new Error(loaded.issues.map(formatIssue).join("\n"));
    // A mission with a bug runs the references.
    if (loaded.value.mission.kind !== "mission" || hasBug(loaded.value.mission)) continue;
    const mission = variantOf(loaded.value.mission, seed);
    const player = await Player.start(options, mission);
    await player.solve(loaded.value.answer);
    const { transcript } = player;
    const { reached, broken } = player.attempt.grade;
    const missed = broken === undefined ? mission.goals[reached] : mission.rules[broken];
    console.log(`${missed ? "✗" : "✓"} ${mission.title[locale]}`);
    if (!missed) continue;
    console.log(`  ✗ ${missed.text[locale]}\n${transcript.replace(/^/gm, "    ")}`);
    process.exitCode = 1;
  }
}
