/**
 * Checks that the reference leader election and the fenced lock stay safe under random faults. Each also runs with its safeguard
 * removed, to show that the faults can break it. `npm run bench -- coordination`; SEEDS=100 for a shorter run.
 */
import { electionFaults } from "@/labs/leader-lease/behaviours/cluster";
import { Election } from "@/labs/leader-lease/play";
import * as solution from "@/labs/leader-lease/solution";
import { runLockUnderFaults } from "@/labs/zk-recipes/partitions";
import { generateFaults, Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { printTable, type Row } from "./table";

const seeds = Number(process.env["SEEDS"] ?? 1_000);
const controlSeeds = Math.ceil(seeds / 10);
const hour = 3_600_000;

/** No process is paused: the election cannot protect against a frozen leader, and does not claim to. */
async function runElection(seed: number, driftPercent: number) {
  const { processes, faults, network, until } = electionFaults;
  const sim = new Simulation({ seed, drain, network, trace: { limit: 0 } });
  const election = new Election(sim, () => solution);
  for (const name of processes.filter((each) => each !== "apiserver")) {
    const drift = sim.random.int(-driftPercent, driftPercent) / 100;
    election.add(name, {
      restarts: 1_000,
      releaseOnCancel: true,
      clock: { ahead: sim.random.int(-hour, hour), drift },
    });
  }
  let hadTwoLeaders = false;
  sim.invariant("leaders", () => {
    hadTwoLeaders ||= election.leaders().length > 1;
    return undefined;
  });
  sim.inject(generateFaults({ ...faults, seed, processes }));
  // Random faults often miss the leader, so always cut it off once for longer than its lease.
  sim.at(sim.random.int(5_000, 40_000), () => {
    for (const leader of election.leaders()) {
      sim.inject([
        { kind: "partition", at: sim.now, for: 30_000, from: [leader], to: ["apiserver"] },
      ]);
    }
  });
  await sim.run({ until });
  return {
    hadTwoLeaders,
    failedOver: new Set(election.deeds.map(({ name }) => name)).size > 1,
    isLed: election.leaders().length > 0,
  };
}

async function sweep<T>(count: number, run: (seed: number) => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  for (let seed = 1; seed <= count; seed++) results.push(await run(seed));
  return results;
}

function row<T>(what: string, runs: readonly T[], happened: (run: T) => boolean, goal?: "0"): Row {
  const found = runs.flatMap((run, i) => (happened(run) ? [i + 1] : []));
  if (goal !== undefined && found.length > 0) {
    console.error(`${what}: seeds ${found.slice(0, 10).join(", ")}`);
    process.exitCode = 1;
  }
  return { what, figure: `${found.length} of ${runs.length} seeds`, goal };
}

const elections = await sweep(seeds, (seed) => runElection(seed, 5));
const drifting = await sweep(controlSeeds, (seed) => runElection(seed, 50));
const fenced = await sweep(seeds, (seed) => runLockUnderFaults(seed, true));
const unfenced = await sweep(controlSeeds, (seed) => runLockUnderFaults(seed, false));

printTable([
  row("election: the leader changed", elections, (run) => run.failedOver),
  row("election: two acting leaders", elections, (run) => run.hadTwoLeaders, "0"),
  row("election: no leader at the end", elections, (run) => !run.isLed, "0"),
  row("control, clocks drift by 50%: two acting leaders", drifting, (run) => run.hadTwoLeaders),
  row("lock: two clients believed they held it", fenced, (run) => run.hadTwoHolders),
  row("lock: a stale write passed the fence", fenced, (run) => run.intrusion !== undefined, "0"),
  row("lock: no progress at the end", fenced, (run) => !run.isAlive, "0"),
  row("control, no fence: a stale write landed", unfenced, (run) => run.intrusion !== undefined),
]);
