import type { SessionOptions } from "@/cluster/session/session";
import { disclosureOf } from "@/cluster/tools/why/disclosure";
import { Player } from "@/cluster/session/player";
import type { MissionAnswer, WhyCheck } from "@/lib/contract/mission";
import { fill, type Variant } from "@/lib/contract/mission-variant";
import { finding, type Finding } from "../checks/finding";
import { nameOf } from "./seeds";
import { problemOf } from "./why-outcome";

export interface WhyTrial {
  readonly problem: string | undefined;
  readonly check: WhyCheck;
  readonly transcript: string;
}

/** One check for each cause of the variant, with the mission's own fields as defaults. */
export function checksFor(answer: MissionAnswer, { causes, values }: Variant): WhyCheck[] {
  const checksOfCauses =
    causes.length > 0 ? causes.map((id) => answer.causes[id]?.why) : [undefined];
  const checks = checksOfCauses.map((one) => ({ ...answer.why, ...one }));
  return fill(checks, values).filter(({ ask, reaches }) => ask ?? reaches);
}

/** Asks `why` about a variant's symptom. Of several causes, one may hide the others, so the best trial counts. */
export async function tryWhy(
  options: SessionOptions,
  variant: Variant,
  answer: MissionAnswer,
): Promise<WhyTrial | undefined> {
  const checks = checksFor(answer, variant);
  if (checks.length === 0) return undefined;
  const player = await Player.start(options, variant);
  const { session } = player;
  session.disclosure = disclosureOf({ mission: variant, isInstructor: true });
  const trials: WhyTrial[] = [];
  for (const check of checks) {
    player.transcript = "";
    session.why.asked = undefined;
    await player.type(...(check.ask ?? []));
    const { asked } = session.why as Pick<typeof session.why, "asked">;
    const explanation = asked && !asked.result.refusal ? asked.result.explanation : undefined;
    const trial = { problem: problemOf(explanation, check), check, transcript: player.transcript };
    if (!trial.problem) return trial;
    trials.push(trial);
  }
  return trials[0];
}

export async function whyFindings(
  options: SessionOptions,
  variant: Variant,
  answer: MissionAnswer,
): Promise<Finding[]> {
  const trial = await tryWhy(options, variant, answer);
  if (!trial) return [];
  const { check, problem, transcript } = trial;
  const what = check.inconclusive
    ? "why says that it cannot tell, and lists the cause"
    : "why reaches the cause";
  return [
    finding(
      `${nameOf(variant)}: ${what}`,
      problem && problem + transcript.trimEnd().replace(/^|\n/g, "\n      "),
      "对故障现象运行 why，应该能追溯到 `reaches` 写的对象或命令。请对照上面的输出，检查 `why` 字段。",
    ),
  ];
}
