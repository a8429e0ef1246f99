/** `npm run mission`: plays commands against a mission, for its author. Exit code 2: it couldn't run. */
import { inspect, parseArgs } from "node:util";
import { disclosureOf } from "@/cluster/tools/why/disclosure";
import { Player } from "@/cluster/session/player";
import { messageOf } from "@/lib/contract/message-of";
import { formatIssue } from "@/lib/content/check/issue";
import { rerunOf } from "@/lib/contract/mission-prevention";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { buildCluster, BuildFailed } from "../../shared/built-labs";
import { builtKit } from "../../shared/cluster/built";
import { loadMissions } from "../../shared/missions/load";
import { nameOf, variantWith } from "../../shared/missions/seeds";

const usage = `Usage: npm run mission -- <id> [options] ['command'…]

Starts the mission, runs the commands, and prints their output and the state of the goals.

  --seed N        1 by default
  --cause ID      the first seed that has this cause
  --solution      plays the solution after the commands
  --rerun HOW     plays the trigger "with" or "without" the mission's prevention
  --eval CEL      prints the value of an expression at the end; may be repeated`;

try {
  await main();
} catch (error) {
  console.error(error instanceof BuildFailed ? error.output : messageOf(error));
  if ((error as NodeJS.ErrnoException).code?.startsWith("ERR_PARSE_ARGS"))
    console.error(`\n${usage}`);
  process.exitCode = 2;
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      seed: { type: "string", default: "1" },
      cause: { type: "string" },
      solution: { type: "boolean" },
      rerun: { type: "string" },
      eval: { type: "string", multiple: true, default: [] },
      help: { type: "boolean", short: "h" },
    },
  });
  const [id, ...commands] = positionals;
  if (values.help) return console.log(usage);
  if (id === undefined) throw new Error(usage);
  if (!/^\d{1,9}$/.test(values.seed)) throw new Error("--seed must be a whole number.");
  const [loaded] = await loadMissions((one) => one === id);
  if (!loaded) throw new Error(`No lesson's folder has missions/${id}/mission.yaml.`);
  if (!loaded.ok) throw new Error(loaded.issues.map(formatIssue).join("\n"));
  const { mission, answer } = loaded.value;
  const causes = mission.causes.map((cause) => cause.id);
  if (values.cause && !causes.includes(values.cause))
    throw new Error(`There is no cause "${values.cause}". Causes: ${causes.join(", ") || "none"}.`);
  let variant = values.cause
    ? variantWith(mission, [values.cause])
    : variantOf(mission, Number(values.seed));
  if (values.rerun !== undefined) {
    const { prevention } = answerFor(answer, variant);
    if (!/^with(out)?$/.test(values.rerun)) throw new Error('--rerun must be "with" or "without".');
    if (!prevention) throw new Error("--rerun needs a mission with a `prevention`.");
    variant = variantOf(rerunOf(mission, prevention, values.rerun === "with"), variant.seed);
  }
  console.log(`${id}, ${nameOf(variant)}: ${JSON.stringify(variant.values)}`);

  await buildCluster();
  const player = await Player.start({ kit: builtKit(), drain }, variant);
  player.session.disclosure = disclosureOf({ mission, isInstructor: true });
  for (const command of commands) await player.type(command);
  await (values.solution ? player.solve(answer) : player.wait(0));
  console.log(`${player.transcript}\n${player.status()}`);
  for (const error of player.session.hiddenErrors) console.log(`A hidden command failed: ${error}`);
  for (const source of values.eval)
    console.log(
      `${source} = ${inspect(player.attempt.expressions.evaluate(source), { depth: 6 })}`,
    );
}
