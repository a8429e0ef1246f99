/** `npm run mission`: plays commands against a mission, for its author. Exit code 2: it couldn't run. */
import { inspect } from "node:util";
import { disclosureOf } from "@/cluster/tools/why/disclosure";
import { Player } from "@/cluster/session/player";
import { messageOf } from "@/lib/contract/message-of";
import { formatIssue } from "@/lib/content/issues/issue";
import { rerunOf } from "@/lib/contract/mission-prevention";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { buildCluster, BuildFailed } from "../../shared/built-labs";
import { readClusterBundle } from "../../shared/cluster/built";
import { loadMissions } from "../../shared/missions/load";
import { nameOf, variantWith } from "../../shared/missions/seeds";

interface Options {
  readonly seed: number;
  readonly cause?: string;
  readonly solution?: boolean;
  readonly rerun?: "with" | "without";
  readonly eval?: readonly string[];
}

export default async function main(id: string, commands: string[], values: Options): Promise<void> {
  try {
    await play(id, commands, values);
  } catch (error) {
    console.error(error instanceof BuildFailed ? error.output : messageOf(error));
    process.exitCode = 2;
  }
}

async function play(id: string, commands: string[], values: Options): Promise<void> {
  const [loaded] = await loadMissions((one) => one === id);
  if (!loaded) throw new Error(`No lesson's folder has missions/${id}/mission.yaml.`);
  if (!loaded.ok) throw new Error(loaded.issues.map(formatIssue).join("\n"));
  const { mission, answer } = loaded.value;
  const causes = mission.causes.map((cause) => cause.id);
  if (values.cause && !causes.includes(values.cause))
    throw new Error(`There is no cause "${values.cause}". Causes: ${causes.join(", ") || "none"}.`);
  let variant = values.cause
    ? variantWith(mission, [values.cause])
    : variantOf(mission, values.seed);
  if (values.rerun !== undefined) {
    const { prevention } = answerFor(answer, variant);
    if (!prevention) throw new Error("--rerun needs a mission with a `prevention`.");
    variant = variantOf(rerunOf(mission, prevention, values.rerun === "with"), variant.seed);
  }
  console.log(`${id}, ${nameOf(variant)}: ${JSON.stringify(variant.values)}`);

  await buildCluster();
  const player = await Player.start({ kit: readClusterBundle(), drain }, variant);
  player.session.disclosure = disclosureOf({ mission, isInstructor: true });
  for (const command of commands) await player.type(command);
  await (values.solution ? player.solve(answer) : player.wait(0));
  console.log(`${player.transcript}\n${player.status()}`);
  for (const error of player.session.hiddenErrors) console.log(`A hidden command failed: ${error}`);
  for (const source of values.eval ?? []) {
    console.log(
      `${source} = ${inspect(player.attempt.expressions.evaluate(source), { depth: 6 })}`,
    );
  }
}
