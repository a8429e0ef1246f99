import { SharedInformer } from "@/labs/resync/solution/shared_informer";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import type { Pod } from "@reconcile/api";

interface Run {
  /** The requests that reached the API server. */
  readonly requests: readonly string[];
  /** For each handler, the times of its updates in ms. */
  readonly updates: readonly number[][];
}

/** Runs an informer of one unchanging pod, with one handler for each period. Times are in ms. */
async function runWith(periods: readonly number[], until: number): Promise<Run> {
  const sim = new Simulation({ seed: 1, drain });
  const storage = new Storage();
  storage.create("web");
  const updates = periods.map((): number[] => []);
  const { requests } = new Scene(
    sim,
    (world) => {
      const informer = new SharedInformer<Pod>({ ...world, resyncPeriod: Math.max(...periods) });
      for (const [i, period] of periods.entries()) {
        informer.addEventHandlerWithResyncPeriod(
          { onAdd() {}, onDelete() {}, onUpdate: () => void updates[i]!.push(sim.now) },
          period,
        );
      }
      return informer;
    },
    { storage },
  );
  await sim.run({ until });
  return { requests, updates };
}

/** Counts the resyncs and the lists of an informer that runs for 61 minutes. */
export async function resyncForAnHour(): Promise<string[]> {
  const { requests, updates } = await runWith([600_000], 3_660_000);
  const lists = requests.filter((request) => request.startsWith("list"));
  return [`resyncs: ${updates[0]!.length}`, `lists: ${lists.length}`];
}

/** Measures the interval between the resyncs of a 5 s handler that shares a timer with a 2 s handler. */
export async function resyncThreeHandlers(): Promise<string[]> {
  const { updates } = await runWith([2_000, 5_000, 0], 19_000);
  const [fast = [], slow = []] = updates.map((times) => times.map((ms) => Math.round(ms / 1000)));
  return [
    `handler 1: ${fast.join(" ")}`,
    `handler 2: ${slow.join(" ")}`,
    `interval: ${slow[1]! - slow[0]!} s`,
  ];
}
