/**
 * Replays every solution and wrong fix of the missions on V8 and in QuickJS, and compares the reports.
 * It takes about an hour. MISSIONS names some of them, with commas.
 */
import { submissionOf } from "@/cluster/missions/submission";
import { RecordedSession } from "@/cluster/session/recording";
import { thisMachine } from "@/lib/config/machine";
import { hasBug, type Mission } from "@/lib/contract/mission";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { createGraderPool } from "@/lib/grader/server/pool";
import { drain } from "@/lib/sim/testing/drain";
import { gradableMission } from "@/lib/site/gradable/mission";
import { buildCluster, ensureLabsBuilt } from "@/scripts/shared/built-labs";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { loadMissions } from "@/scripts/shared/missions/load";
import { withSuite } from "@/tests/helpers/changed-suite";
import { printTable } from "./table";

const named = process.env.MISSIONS?.split(",");
const seed = 1;
await ensureLabsBuilt();
await buildCluster();
const kit = readClusterBundle();
const pool = createGraderPool({ size: thisMachine().cores });
const inQuickJs = withSuite(pool, { input: { kind: "parts", parts: {} } });

async function record(mission: Mission, lines: readonly string[]): Promise<SourceFiles> {
  const opening = { seed, locale: "en", lineup: { own: [], mistakes: [] } } as const;
  const played = new RecordedSession({ kit, drain, mission, causes: false }, opening, {});
  const { session } = played;
  await session.tick(0);
  await played.apply({ type: "run", lines, isFast: true });
  await session.tick(0, () => session.live.sim.now < 10 * 60_000);
  await session.tick(60_000, () => session.attempt?.grade.verdict === "open");
  return submissionOf(played.recording, {});
}

const outcomeOf = ({ verdict, stop, traceHash, tests: [test] }: Report) =>
  JSON.stringify([verdict, stop, traceHash, test?.failure?.message, test?.result]);

let replays = 0;
let alike = 0;
let onV8 = 0;
for (const loaded of await loadMissions((id) => named?.includes(id) ?? true)) {
  if (!loaded.ok || loaded.value.mission.kind !== "mission" || hasBug(loaded.value.mission))
    continue;
  const { mission, answer } = loaded.value;
  const gradable = await gradableMission(mission);
  const { solution, wrongFixes } = answerFor(answer, variantOf(mission, seed));
  for (const { name, run } of [{ name: "the solution", run: solution }, ...wrongFixes]) {
    const job = { files: await record(mission, run), seed };
    const [fast, slow] = await Promise.all([
      gradable.grade(pool, job),
      gradable.grade(inQuickJs, job),
    ]);
    replays++;
    if (fast.engine.startsWith("v8/")) onV8++;
    if (outcomeOf(fast) === outcomeOf(slow)) alike++;
    else console.error(`${mission.id}, ${name}:\n  ${outcomeOf(fast)}\n  ${outcomeOf(slow)}`);
  }
}
await pool.close();

if (alike < replays) process.exitCode = 1;
printTable([
  { what: "replays that ended on V8", figure: `${onV8} of ${replays}` },
  { what: "the same report in QuickJS", figure: `${alike} of ${replays}`, goal: "all" },
]);
