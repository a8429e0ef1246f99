/**
 * Replays the longest attempts that the server accepts, and compares their cost with its limits. Each
 * leaves the incident alone for nearly the whole time, and then runs the solution. By default it takes
 * the missions that state over 20 minutes, which needs about ten minutes.
 * MISSIONS names others, with commas.
 */
import { submissionOf } from "@/cluster/missions/submission";
import { hasBug } from "@/lib/contract/mission";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { longestReplay, type Recording } from "@/lib/contract/recording";
import { createGraderPool } from "@/lib/grader/server/pool";
import { gradableMission } from "@/lib/site/gradable/mission";
import { buildCluster, ensureLabsBuilt } from "@/scripts/shared/built-labs";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { loadMissions } from "@/scripts/shared/missions/load";
import { withSuite } from "@/tests/helpers/changed-suite";
import { printTable } from "./table";

const named = process.env.MISSIONS?.split(",");
const seed = Number(process.env.SEED ?? 1);
const end = longestReplay * 60_000;
await ensureLabsBuilt();
await buildCluster();
const pool = createGraderPool({ size: 1 });
// A recording with a student's parts runs in QuickJS, and only its limits can fail an attempt.
const inQuickJs = withSuite(pool, { input: { kind: "parts", parts: {} } });

const rows = [];
for (const loaded of await loadMissions((id) => named?.includes(id) ?? true)) {
  if (!loaded.ok) continue;
  const { mission, answer } = loaded.value;
  if (hasBug(mission) || (!named && mission.minutes <= 20)) continue;
  const { solution } = answerFor(answer, variantOf(mission, seed));
  const recording: Recording = {
    seed,
    locale: "en",
    lineup: { own: [], mistakes: [] },
    kitVersion: readClusterBundle().version,
    missionVersion: mission.version,
    inputs: [{ type: "run", lines: solution, isFast: false, at: end - 90_000 }],
    end,
  };
  const job = { files: submissionOf(recording, {}), seed };
  const { verdict, stop, fuel, realMs } = await (
    await gradableMission(mission)
  ).grade(inQuickJs, job);
  if (verdict !== "passed") process.exitCode = 1;
  const figure = `${stop?.code ?? verdict}, ${fuel} units of fuel, ${Math.round(realMs / 1_000)} s`;
  rows.push({ what: mission.id, figure, goal: "passed" });
}
await pool.close();
printTable(rows);
