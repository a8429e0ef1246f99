import { Election } from "@/labs/leader-lease/public/predictions";
import * as solution from "@/labs/leader-lease/solution";
import { failureTolerance, quorum } from "@/labs/leader-lease/solution/etcd_members";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";

export function fourMembers(): string[] {
  return [1, 2, 3, 4].map(
    (members) =>
      `members: ${members}  quorum: ${quorum(members)}  may fail: ${failureTolerance(members)}`,
  );
}

/** A standby whose clock is an hour ahead joins a healthy leader. */
export async function clockAhead(): Promise<string[]> {
  const sim = new Simulation({ seed: 1, drain, network: { delay: 20 } });
  const election = new Election(sim, () => solution);
  const holderAfter = async (ms: number) => {
    await sim.advance(ms);
    return `${sim.now / 1000} s  holder: ${election.lease?.spec?.holderIdentity}`;
  };
  election.add("cm-1");
  const first = await holderAfter(1000);
  election.add("cm-2", { clock: { ahead: 3_600_000 } });
  return [first, await holderAfter(59_000)];
}
