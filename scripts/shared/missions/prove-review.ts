/** Checks that the review accepts good fixes, and that its summary of the solution is true. */
import { measuredTraffic } from "@/cluster/missions/measured-traffic";
import { Player } from "@/cluster/session/player";
import type { SessionOptions } from "@/cluster/session/session";
import type { MissionAnswer } from "@/lib/contract/mission";
import { answerFor, type Variant } from "@/lib/contract/mission-variant";
import { finding, type Finding } from "../checks/finding";
import { nameOf } from "./seeds";
import { describeAttempt } from "./describe-attempt";

/** After a fix's last command, the cluster has this many virtual ms to reach the goals. */
const recoveryTime = 120_000;

/**
 * Returns what is wrong with the review's summary of a solution that it has accepted.
 * Missions of the first edition are exempt, because they were written before this check.
 */
export function reviewProblem({ attempt }: Player): string | undefined {
  const { mission, grade, visitors, fixedAfter = 0, elapsed } = attempt;
  if (!grade.summary || (mission.review?.edition ?? 1) < 2) return undefined;
  const { risky, answered, failedRequests = 0, recoveredAfter } = grade.summary;
  const [command] = risky;
  if (command) {
    return `the review calls \`${command.line}\` risky: ${
      command.harms[0]?.en ??
      `${command.failedRequests} requests failed after it. If no fix avoids that, list the traffic in \`review.expectedFailures\`.`
    }`;
  }
  if (answered[0]) return `the review objects to the solution at first: ${answered[0].en}`;
  const { names } = measuredTraffic(mission);
  const drawn = visitors.outcomes.filter(
    ({ name, isOk, isInReview }) => !isOk && !isInReview && names.includes(name),
  ).length;
  if (failedRequests !== drawn)
    return `the review counts ${failedRequests} failed requests, and the dashboard ${drawn}`;
  if (recoveredAfter < fixedAfter || recoveredAfter > elapsed)
    return `the time to recovery is ${recoveredAfter} ms, but the goals were reached after ${fixedAfter} ms`;
  return undefined;
}

export async function rightFixFindings(
  options: SessionOptions,
  variant: Variant,
  answer: MissionAnswer,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const { name, run } of answerFor(answer, variant).rightFixes ?? []) {
    const player = await Player.start(options, variant);
    await player.type(...run);
    await player.wait(recoveryTime);
    findings.push(
      finding(
        `${nameOf(variant)}: the right fix "${name}" completes it`,
        player.attempt.grade.verdict === "passed"
          ? undefined
          : `it does not${describeAttempt(player)}`,
        "rightFixes 里的这种做法没能过关。请放宽 goals、rules 或 review。",
      ),
    );
  }
  return findings;
}
