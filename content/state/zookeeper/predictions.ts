import { LockPlay } from "@/labs/zk-recipes/public/predictions";
import * as solution from "@/labs/zk-recipes/solution";
import { DataTree } from "@/labs/zk-recipes/solution/data_tree";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";

export function threeChanges(): string[] {
  const tree = new DataTree();
  const lines: string[] = [];
  let events = 0;
  tree.create("/config", "v1");
  tree.getData("/config", ({ type }) => {
    events += 1;
    lines.push(`  ${type}`);
  });
  for (const value of ["v2", "v3", "v4"]) {
    lines.push(`set /config ${value}`);
    tree.setData("/config", value);
  }
  return [...lines, `events: ${events}`];
}

/** The holder of a lock without a fence is paused for longer than its session lasts. */
export async function pausedHolder(): Promise<string[]> {
  const sim = new Simulation({ seed: 1, drain, network: { delay: 20 } });
  const { record } = new LockPlay(sim, () => solution, ["a", "b"], false);
  const writersDuring = async (ms: number) => {
    const before = record.entries.length;
    await sim.advance(ms);
    const writes = record.entries
      .slice(before)
      .filter(({ kind, admitted }) => kind === "write" && admitted);
    return [...new Set(writes.map(({ by }) => by))].sort().join("+");
  };
  const first = await writersDuring(4500);
  sim.process("a").pause();
  const paused = await writersDuring(15_000);
  sim.process("a").resume();
  return [
    `a runs     writes by: ${first}`,
    `a paused   writes by: ${paused}`,
    `a resumes  writes by: ${await writersDuring(3000)}`,
  ];
}
