import type { SessionOptions } from "@/cluster/session/session";
import { Player } from "@/cluster/session/player";
import { rerunOf, type Prevention } from "@/lib/contract/mission-prevention";
import { answerFor, variantOf, type Variant } from "@/lib/contract/mission-variant";
import { finding, type Finding } from "../checks/finding";
import type { Playable } from "./load";
import { nameOf } from "./seeds";
import { describeAttempt } from "./describe-attempt";

/** The virtual ms after which the check gives up on a rerun. */
const longestRerun = 1_200_000;

async function problemOf(
  options: SessionOptions,
  variant: Variant,
  { expectedErrors }: Prevention,
  isApplied: boolean,
): Promise<string | undefined> {
  const player = await Player.start(options, variant);
  const { attempt, session } = player;
  const rerun = attempt.rerun!;
  const setupErrors = [...session.hiddenErrors];
  while (!rerun.isOver && attempt.elapsed < longestRerun) await player.wait(1_000);
  const expected = isApplied ? expectedErrors.map((one) => new RegExp(one)) : [];
  const error =
    setupErrors[0] ?? session.hiddenErrors.find((text) => !expected.some((one) => one.test(text)));
  if (error !== undefined) return `a hidden command failed: ${error}`;
  if (!rerun.isOver) return `the trigger never ends${describeAttempt(player)}`;
  if (rerun.wasEarly) return `\`outage\` is true before the trigger${describeAttempt(player)}`;
  if (isApplied && rerun.phase === "outage")
    return `\`outage\` became true${describeAttempt(player)}`;
  if (!isApplied && rerun.phase === "quiet")
    return `\`outage\` never became true${describeAttempt(player)}`;
  return undefined;
}

/** Plays a variant twice with nobody typing. The two runs differ only in the prevention. */
export async function preventionFindings(
  options: SessionOptions,
  { mission, answer }: Playable,
  variant: Variant,
): Promise<Finding[]> {
  const { prevention } = answerFor(answer, variant);
  if (!prevention) return [];
  const play = (isApplied: boolean) => {
    const rerun = variantOf(rerunOf(mission, prevention, isApplied), variant.seed);
    return problemOf(options, rerun, prevention, isApplied);
  };
  return [
    finding(
      `${nameOf(variant)}: without the prevention, the trigger causes the outage`,
      await play(false),
      "没有预防措施时，`outage` 在触发之前必须为假，触发之后必须变为真。请检查 setup、trigger 和 prevention.outage。",
    ),
    finding(
      `${nameOf(variant)}: with the prevention, the same trigger causes no outage`,
      await play(true),
      "应用预防措施之后，同样的触发操作不应再造成故障。请对照上面的终端记录，检查 prevention。",
    ),
  ];
}
