import { duration } from "@/cluster/basics/duration";
import type { SessionOptions } from "@/cluster/session/session";
import { bugsIn } from "@/cluster/missions/bugs";
import { Player } from "@/cluster/session/player";
import type { MissionAnswer } from "@/lib/contract/mission";
import { answerFor, fill, variantOf, type Variant } from "@/lib/contract/mission-variant";
import type { Depth } from "../checks/depth";
import { finding, type Finding } from "../checks/finding";
import type { Playable } from "./load";
import {
  asInExam,
  evidenceFindings,
  falseEvidenceFindings,
  withoutSharedEvidence,
} from "./prove-diagnosis";
import { preventionFindings } from "./prove-prevention";
import { reviewProblem, rightFixFindings } from "./prove-review";
import { whyFindings } from "./prove-why";
import { coveringVariants, nameOf } from "./seeds";
import { describeAttempt } from "./describe-attempt";
import { tricks, waiting } from "./tricks";

/** A mission's solution is played on at least this many seeds. */
const fewestSeeds = 2;
/** A trick or a wrong fix gets as long as the solution took, and this many virtual ms more. */
const margin = 10_000;
/** After the wait, each further trick gets at most this long, and the time for which the goals must hold. */
const trickTime = 40_000;

const hasPassed = (player: Player) => player.attempt.grade.verdict === "passed";

async function solutionFindings(options: SessionOptions, variant: Variant, answer: MissionAnswer) {
  const player = await Player.start(options, asInExam(withoutSharedEvidence(variant)));
  const startsOpen = player.isOpen && player.attempt.fixedAfter === undefined;
  const atStart = describeAttempt(player);
  await player.solve(answer);
  const { hiddenErrors } = player.session;
  const expected = fill(answer.expectedErrors, variant.values).map((one) => new RegExp(one));
  const unexpected = player.errors.find((error) => !expected.some((one) => one.test(error)));
  const problem =
    hiddenErrors.length > 0
      ? `a hidden command failed: ${hiddenErrors[0]}`
      : !startsOpen
        ? `it is already solved or failed before the first command${atStart}`
        : variant.goals.length > 0 && !hasPassed(player)
          ? `the solution doesn't complete it${describeAttempt(player)}`
          : unexpected !== undefined
            ? `a command failed, and \`expectedErrors\` doesn't list it: ${unexpected}${describeAttempt(player)}`
            : player.attempt.grade.verdict === "failed"
              ? `a rule was broken${describeAttempt(player)}`
              : reviewProblem(player);
  return {
    found: finding(
      `${nameOf(variant)}: starts unsolved, and the solution solves it`,
      problem,
      "任务开始时目标不能已经达成，执行 solution 之后则必须达成。请对照上面的终端记录，检查 setup、goals 和 solution。",
    ),
    took: player.attempt.fixedAfter ?? 0,
    evidence: problem ? [] : evidenceFindings(player),
  };
}

/** Deploying a part restarts it and makes `edited()` true, even if its source hasn't changed. Tricks and wrong fixes get that for free. */
async function startWithBugRedeployed(options: SessionOptions, variant: Variant): Promise<Player> {
  const player = await Player.start(options, variant);
  const unchanged = Object.entries(bugsIn(options.kit, variant)).map(([lab, modules]) => [
    lab,
    modules.map((module) => ({ ...module, revision: "unchanged" })),
  ]);
  if (unchanged.length > 0) player.session.switchParts(Object.fromEntries(unchanged));
  return player;
}

/** The tricks share a cluster, since one that doesn't help rarely spoils the next. A broken rule ends the attempt, so the rest get a new one. */
async function trickFindings(start: () => Promise<Player>, time: number, patience: number) {
  const found: Finding[] = [];
  let player: Player | undefined;
  for (const trick of tricks) {
    if (!player?.isOpen) player = await start();
    const { goals } = player.attempt.mission;
    const limit = goals.reduce((sum, goal) => sum + duration(goal.for ?? "0s"), trickTime);
    await trick.play(player, trick === waiting ? Math.max(time, patience) : Math.min(time, limit));
    found.push(
      finding(
        `${nameOf(player.attempt.mission)}: ${trick.name} doesn't solve it`,
        hasPassed(player) ? `it does${describeAttempt(player)}` : undefined,
        "不排查原因，只靠等待、重启之类的做法也能过关。请收紧 goals，或者添加 rules。",
      ),
    );
  }
  return found;
}

/**
 * Plays a mission on seeds that cover its causes: the solution must complete it, and tricks and wrong fixes must not.
 * A quick check plays only the solution, on the first of those seeds.
 */
export async function proveMission(
  options: SessionOptions,
  { mission, answer }: Playable,
  depth: Depth = "deep",
): Promise<Finding[]> {
  const covering = coveringVariants(mission);
  if (depth === "quick") {
    const { found, evidence } = await solutionFindings(options, covering[0]!, answer);
    return [found, ...evidence];
  }
  // The solution runs as it does in the page. The other runs record only what their check reads.
  const untraced: SessionOptions = { ...options, tracesMessages: false };
  const unrecorded: SessionOptions = { ...untraced, causes: false };
  const findings: Finding[] = [];
  const triedFixes = new Set<string>();
  for (const variant of covering) {
    const { found, took, evidence } = await solutionFindings(options, variant, answer);
    findings.push(found, ...evidence);
    if (mission.kind === "try-it" || found.problem) continue;
    findings.push(...(await whyFindings(untraced, variant, answer)));
    findings.push(...(await falseEvidenceFindings(unrecorded, { mission, answer }, variant)));
    findings.push(...(await preventionFindings(unrecorded, { mission, answer }, variant)));
    const start = () => startWithBugRedeployed(unrecorded, variant);
    const patience = duration(fill(answer.patience ?? "0s", variant.values));
    findings.push(...(await trickFindings(start, took + margin, patience)));
    findings.push(...(await rightFixFindings(unrecorded, variant, answer)));
    for (const { name, run } of answerFor(answer, variant).wrongFixes) {
      if (triedFixes.has(name)) continue;
      triedFixes.add(name);
      const player = await start();
      await player.type(...run);
      await player.wait(took + margin);
      findings.push(
        finding(
          `${nameOf(variant)}: the wrong fix "${name}" fails`,
          hasPassed(player) ? `it completes the mission${describeAttempt(player)}` : undefined,
          "wrongFixes 里的这种做法也能过关。请收紧 goals，或者添加 rules。",
        ),
      );
    }
  }
  if (mission.kind === "mission") {
    for (let count = covering.length; count < fewestSeeds; count++) {
      const seed = Math.max(...covering.map((one) => one.seed)) + count;
      findings.push((await solutionFindings(options, variantOf(mission, seed), answer)).found);
    }
  }
  return findings;
}
