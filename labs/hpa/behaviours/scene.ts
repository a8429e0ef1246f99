import { frozen } from "@/labs/world/testing/given";
import type { Sample } from "../play";
import type { Context } from "./student";

export const tenPercent = () => frozen({ up: 0.1, down: 0.1 });

/** Puts a run into the trace, one round at a time, and returns its replica counts. */
export function chart(t: Context, samples: readonly Sample[]): number[] {
  const sim = t.sim();
  // Unfinished code can return anything, and a trace holds only JSON.
  const drawable = samples.filter(({ replicas }) => Number.isFinite(replicas));
  drawable.forEach(({ time }, i) => {
    sim.runSync({ until: time });
    sim.state("hpa", { samples: drawable.slice(0, i + 1) });
  });
  return samples.map(({ replicas }) => replicas);
}
