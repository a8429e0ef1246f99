import { readFileSync } from "node:fs";
import { findMission } from "@/lib/site/missions";
import { mistakes } from "@/labs/capstone/live/mistakes";
import { RecordedSession } from "@/labs/capstone/live/recording";
import { Session } from "@/labs/capstone/live/session";
import { missionsFor } from "@/labs/capstone/missions/missions";
import { onCall } from "@/labs/capstone/missions/on-call";
import { longestReplay, missionLab, submissionOf } from "@/labs/capstone/missions/verification";
import { createGraderPool } from "@/lib/grader/server/pool";
import { drain } from "@/lib/sim/testing/drain";
import { builtKit, builtLabs } from "@/scripts/commands/cluster/built";
import { buildCluster, buildLabs, root } from "@/scripts/commands/built-labs";
import { printTable, type Row } from "./table";

// Switches on each famous mistake in a running cluster, and plays and verifies each mission. SEEDS: how many seeds of the last mission.

await buildLabs();
await buildCluster();
const kit = builtKit();
const rows: Row[] = [];

async function tally<T>(
  what: string,
  cases: readonly T[],
  problemOf: (one: T) => Promise<string | false>,
) {
  let good = 0;
  for (const one of cases) {
    const problem = await problemOf(one);
    if (problem) console.log(problem);
    else good++;
  }
  rows.push({ what, figure: `${good} of ${cases.length}`, goal: "all" });
  if (good < cases.length) process.exitCode = 1;
}

await tally(
  "mistakes whose symptom shows, and doesn't with the reference",
  Object.entries(mistakes),
  async ([lab, { demo, symptom }]) => {
    const right = await new Session({ kit, drain }).play(demo);
    const session = new Session({ kit, drain });
    await session.tick(0);
    session.switchParts({ [lab]: kit.mistakes[lab] ?? [] });
    const wrong = await session.play(demo);
    return (
      (symptom.test(right) || !symptom.test(wrong)) &&
      `${lab}, the reference:\n${right}\n${lab}, the mistake:\n${wrong}`
    );
  },
);

const seeds = Array.from({ length: Number(process.env.SEEDS ?? 20) }, (_, i) => i + 1);
const missions = [
  ...missionsFor(1)
    .slice(0, -1)
    .map((mission) => ({ mission, seed: 1 })),
  ...seeds.map((seed) => ({ mission: onCall(seed), seed })),
];
await tally("missions that their solution passes", missions, async ({ mission, seed }) => {
  const session = new Session({ kit, drain, mission, seed });
  const transcript = await session.play(mission.solution);
  return (
    session.attempt?.grade.verdict !== "passed" && `${mission.id}, seed ${seed}:\n${transcript}`
  );
});

// The worst case for the server: every part is the student's, here with the reference's files.
const sources = Object.fromEntries(
  Object.entries(builtLabs()).map(([lab, { files }]) => [
    lab,
    Object.fromEntries(
      files
        .filter((file) => !file.readonly)
        .map(({ path }) => [path, readFileSync(`${root}/labs/${lab}/solution/${path}`, "utf8")]),
    ),
  ]),
);
const opening = {
  seed: 1,
  locale: "en",
  lineup: { own: Object.keys(sources), mistakes: [] },
} as const;
const pool = createGraderPool({ size: 1 });
const longest = { ...onCall(1), solution: [`sleep ${longestReplay - 3}m`, ...onCall(1).solution] };
await tally(
  "missions that the server verifies",
  [...missionsFor(1), longest],
  async ({ id, solution }) => {
    const played = new RecordedSession({ kit, drain, mission: id }, opening, {});
    await played.session.tick(0);
    await played.apply({ type: "run", lines: solution, isFast: true });
    await played.session.tick(0);
    const { recording } = played;
    const lab = missionLab(id);
    const files = submissionOf(recording, sources);
    const report = await pool.grade({ lab, manifest: await findMission(lab), files, seed: 1 });
    rows.push({
      what: `replay of ${id}, ${Math.round(recording.end / 1000)} virtual s`,
      figure: `${report.fuel} fuel, ${(report.realMs / 1000).toFixed(1)} s`,
    });
    return (
      report.verdict !== "passed" &&
      `${id}: ${JSON.stringify(report.stop ?? report.tests[0]?.failure)}`
    );
  },
);
await pool.close();

printTable(rows);
