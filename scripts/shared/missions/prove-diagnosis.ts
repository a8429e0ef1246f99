import type { SessionOptions } from "@/cluster/session/session";
import { Player } from "@/cluster/session/player";
import { fixCommand, type MissionAnswer } from "@/lib/contract/mission";
import type { Diagnosis } from "@/lib/contract/mission-diagnosis";
import { isChange } from "@/lib/contract/fix-review";
import { answerFor, fill, type Variant } from "@/lib/contract/mission-variant";
import { finding, type Finding } from "../checks/finding";
import type { Playable } from "./load";
import { formFindings } from "./prove-diagnosis-forms";
import { nameOf, variantWith } from "./seeds";
import { describeAttempt } from "./describe-attempt";

/** The variant as an exam plays it. Asking for a diagnosis has no effect on the cluster. */
export const asInExam = (variant: Variant): Variant => ({
  ...variant,
  asksDiagnosis: variant.possibleCauses !== undefined,
});

/** The variant in which only a cause's own `evidence` counts, which its solution has to print. */
export const withoutSharedEvidence = (variant: Variant): Variant => ({
  ...variant,
  possibleCauses: variant.possibleCauses?.map(({ sharedEvidence: _, ...cause }) => cause),
});

const printedLines = ({ attempt }: Player): string[] =>
  attempt.evidence?.outputs.flatMap(({ lines }) => lines) ?? [];

/** A diagnosis that earns all its points in an exam, if the player's output has one. */
export function findDiagnosis(player: Player, cause: string): Diagnosis | undefined {
  const { evidence: log } = player.attempt;
  return printedLines(player)
    .map((line) => ({ cause, line }))
    .find((diagnosis) => log?.judge(diagnosis) === "shown");
}

/** The commands of a solution that only look at the cluster, and come before its last change. */
export function diagnosticCommands(answer: MissionAnswer, variant: Variant): string[] {
  const { solution } = answerFor(answer, variant);
  const changes = (line: string) => isChange(line) || line === fixCommand;
  const last = solution.findLastIndex(changes);
  return solution.slice(0, last < 0 ? undefined : last).filter((line) => !changes(line));
}

/** @param solved a player that has played the solution as in an exam, without shared evidence */
export function evidenceFindings(solved: Player): Finding[] {
  const { mission, evidence } = solved.attempt;
  return (evidence ? mission.causes : []).map((cause) =>
    finding(
      `${nameOf(mission)}: the solution prints the evidence of "${cause}" before its fix`,
      findDiagnosis(solved, cause)
        ? undefined
        : `no line from the cluster matches its \`evidence\` and no other cause's${describeAttempt(solved)}`,
      "solution 必须在修复之前输出一行能匹配该原因 evidence 的内容，而且这一行不能同时匹配其他原因。请补上排查命令，或者修改 evidence。",
    ),
  );
}

/**
 * Runs the diagnostic commands of all causes on one variant, which must not print the evidence of a
 * cause that it lacks. The same cluster then serves to try kubectl's other forms of output.
 */
export async function falseEvidenceFindings(
  options: SessionOptions,
  { mission, answer }: Playable,
  variant: Variant,
): Promise<Finding[]> {
  const others = (variant.possibleCauses ?? []).flatMap(({ id, evidence }) => {
    if (evidence === undefined || variant.causes.includes(id)) return [];
    // The other cause's own parameters have no values on this seed.
    const values = { ...variantWith(mission, [id]).values, ...variant.values };
    const commands = diagnosticCommands(answer, { ...variant, causes: [id], values });
    return [{ id, commands, pattern: new RegExp(fill(evidence, values)) }];
  });
  if (others.length === 0) return [];
  const player = await Player.start(options, asInExam(variant));
  const own = diagnosticCommands(answer, variant);
  const all = [...new Set([...own, ...others.flatMap(({ commands }) => commands)])];
  for (const line of all) await player.type(line);
  const lines = printedLines(player).map((line) => line.trim());
  const [problem] = others.flatMap(({ id, pattern }) =>
    lines.filter((line) => pattern.test(line)).map((line) => `"${id}" matches this line: ${line}`),
  );
  return [
    finding(
      `${nameOf(variant)}: no output matches the evidence of another cause`,
      problem,
      "一个原因的 evidence 不能出现在其他原因的集群里，否则它区分不了这些原因。请把正则表达式写得更具体。",
    ),
    ...(problem ? [] : await formFindings(player, all, others)),
  ];
}
