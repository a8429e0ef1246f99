import type { Attempt } from "@/cluster/missions/attempt";
import { RecordedSession } from "@/cluster/session/recording";
import type { startTask } from "@/lib/classes/work/mission-tasks";
import { applyGradingRules } from "@/lib/contract/mission";
import type { Diagnosis } from "@/lib/contract/mission-diagnosis";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import type { Playable } from "@/scripts/shared/missions/load";

/** The diagnosis that a student gives. */
export type Way = "evidence" | "cause" | "nothing" | "wrong cause";
export type StartedTask = Awaited<ReturnType<typeof startTask>>;

let kit: ReturnType<typeof readClusterBundle> | undefined;

function diagnosisOf({ mission, evidence }: Attempt, way: Way): Diagnosis {
  const [cause = ""] = mission.causes;
  if (way === "cause") return { cause, line: "" };
  const other = mission.possibleCauses?.find(({ id }) => !mission.causes.includes(id));
  if (way === "wrong cause" && other) return { cause: other.id, line: "" };
  const line = evidence?.outputs
    .flatMap(({ lines }) => lines)
    .find((each) => evidence.judge({ cause, line: each }) === "shown");
  if (line === undefined) throw new Error(`The solution of ${mission.id} printed no evidence.`);
  return { cause, line };
}

/** Fixes an exam's mission after some virtual minutes, and returns the attempt that a page would save. */
export async function playMission(
  loaded: Playable,
  { seed, judging }: StartedTask,
  way: Way,
  minutes: number,
) {
  kit ??= readClusterBundle();
  const mission = applyGradingRules(loaded.mission, judging);
  const variant = variantOf(mission, seed);
  const opening = { seed, locale: "en", lineup: { own: [], mistakes: [] } } as const;
  const played = new RecordedSession({ kit, drain, mission }, opening, {});
  const { session } = played;
  await session.tick(0);
  await session.tick(minutes * 60_000);
  const lines = answerFor(loaded.answer, variant).solution;
  await played.apply({ type: "run", lines, isFast: true });
  await session.tick(0);
  await session.tick(120_000, () => session.attempt?.grade.verdict === "open");
  if (way !== "nothing")
    await played.apply({ type: "diagnose", ...diagnosisOf(session.attempt!, way) });
  const { recording } = played;
  return { key: `run-${seed}`, recording, sources: {}, playedAt: Date.now() };
}
