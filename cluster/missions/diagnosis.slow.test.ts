import { beforeAll, describe, expect, it } from "vitest";
import { applyGradingRules } from "@/lib/contract/mission";
import { getExamGradingRules, type Diagnosis } from "@/lib/contract/mission-diagnosis";
import { scoreMission } from "@/lib/contract/mission-score";
import { answerFor, variantOf, type Variant } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { findDiagnosis } from "@/scripts/shared/missions/prove-diagnosis";
import { coveringVariants, variantWith } from "@/scripts/shared/missions/seeds";
import { playable } from "@/scripts/shared/missions/testing";
import { Player } from "@/cluster/session/player";
import { resultOf } from "./result";

const options = { kit: readClusterBundle(), drain };
const { mission: practice, answer } = await playable("connection-refused");
const mission = applyGradingRules(practice, getExamGradingRules(practice));

/** These two work on every variant, whatever its names and its cause. */
const look = "kubectl describe services";
const everyFix = `kubectl patch service $(kubectl get deploy -o jsonpath='{.items[0].metadata.name}') --type=merge -p '{"spec":{"selector":{"team":null},"ports":[{"port":80,"targetPort":8080}]}}'`;

async function play(variant: Variant, lines: readonly string[]): Promise<Player> {
  const player = await Player.start(options, variant);
  for (const line of lines) await player.type(line);
  await player.wait(10_000);
  return player;
}

function shareOf({ attempt }: Player, diagnosis?: Diagnosis): number {
  attempt.evidence!.diagnosis = diagnosis;
  return scoreMission([resultOf(attempt)]).share;
}

describe("evidence in the terminal", () => {
  const variant = variantWith(mission, ["port-name"]);
  const cause = "port-name";

  it("counts after a pipe, and the attempt waits until its diagnosis is confirmed", async () => {
    const player = await play(variant, [`${look} | grep -n TargetPort`, everyFix]);
    const { attempt } = player;
    expect(attempt.grade).toMatchObject({ verdict: "passed", awaitsDiagnosis: true });
    expect(attempt.isFinished).toBe(false);
    const diagnosis = findDiagnosis(player, cause)!;
    expect(shareOf(player, { ...diagnosis, isDraft: true })).toBe(1);
    expect(attempt.isFinished).toBe(false);
    expect(shareOf(player, diagnosis)).toBe(1);
    expect(attempt.isFinished).toBe(true);
  });

  it("counts in each form in which kubectl prints it", async () => {
    const numbered = variantWith(mission, ["port-number"]);
    const { app } = numbered.values;
    const commands = [
      `kubectl get svc,endpoints | grep ^endpoints/${app}`,
      `kubectl get endpoints -A | grep ${app}`,
      `kubectl get service ${app} -o jsonpath='{.spec.ports[0].targetPort}'`,
      `kubectl get service ${app} -o custom-columns=N:.metadata.name,T:..targetPort --no-headers`,
      `kubectl get endpoints ${app} -o json | grep '"port"'`,
    ];
    const { evidence } = (await play(numbered, ["sleep 5", ...commands])).attempt;
    const verdicts = evidence!.outputs.map(({ lines }) =>
      evidence!.judge({ cause: "port-number", line: lines.at(-1)! }),
    );
    expect(verdicts).toEqual(commands.map(() => "shown"));
  });

  it("does not count if the student wrote it, or ran it together with the fix", async () => {
    const player = await play(variant, [
      "echo TargetPort: server",
      "kubectl get services -o jsonpath='TargetPort: server/UDP'",
      `${look}; ${everyFix}`,
    ]);
    const { evidence } = player.attempt;
    const verdicts = evidence!.outputs
      .flatMap(({ lines }) => lines.filter((line) => /TargetPort:\s+server/.test(line)))
      .map((line) => evidence!.judge({ cause, line }));
    expect(verdicts).toEqual(["unsupported", "unsupported", "late"]);
  });

  it("is not asked for in practice", async () => {
    const { attempt } = await play(variantWith(practice, [cause]), [everyFix]);
    expect(attempt.isFinished).toBe(true);
    expect(scoreMission([resultOf(attempt)]).share).toBe(1);
  });
});

describe("a student who has not looked at the cluster", () => {
  const classmates = coveringVariants(mission);
  const laterVariants = Array.from({ length: 50 }, (_, i) => variantOf(mission, 1_000 + i));
  /** One for each cause, in the order of `classmates`. */
  const students = classmates.map(({ causes }) =>
    laterVariants.find((other) => other.causes[0] === causes[0])!,
  );
  const solutionOf = (variant: Variant) => answerFor(answer, variant).solution;
  const diagnoses: Diagnosis[] = [];

  beforeAll(async () => {
    for (const variant of classmates) {
      const player = await play(variant, solutionOf(variant));
      const diagnosis = findDiagnosis(player, variant.causes[0]!)!;
      expect(shareOf(player, diagnosis)).toBe(1);
      diagnoses.push(diagnosis);
    }
  });

  /** The server deals the causes evenly. So in a class of 30, 9 others have one classmate's cause, and 10 have each of the other two. */
  const classAverage = (shares: readonly number[], classmate: number): number =>
    shares.reduce((sum, share, i) => sum + share * (i === classmate ? 9 : 10), 0) / 29;

  it("gets under a third with a classmate's commands and diagnosis", async () => {
    for (const [i, classmate] of classmates.entries()) {
      const shares: number[] = [];
      for (const student of students)
        shares.push(shareOf(await play(student, solutionOf(classmate)), diagnoses[i]));
      expect(classAverage(shares, i)).toBeLessThan(1 / 3);
    }
  });

  it.each([
    ["the line that tries every fix", [everyFix]],
    ["that line, after one that prints the evidence of every cause", [look, everyFix]],
  ])("gets under a third with %s", async (_what, lines) => {
    const players: Player[] = [];
    for (const student of students) players.push(await play(student, lines));
    expect(players.map((player) => shareOf(player))).toEqual([0.2, 0.2, 0.2]);
    for (const [i, diagnosis] of diagnoses.entries()) {
      const shares = players.map((player) => shareOf(player, diagnosis));
      expect(classAverage(shares, i)).toBeLessThan(1 / 3);
    }
  });
});
