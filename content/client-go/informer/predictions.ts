import { Informer } from "@/labs/informer/solution/informer";
import { show } from "@/labs/world/pod-watch/pods";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import { Simulation } from "@/lib/sim";
import { schedule } from "@/labs/informer/public/predictions";
import { drain } from "@/lib/sim/testing/drain";
import type { Pod } from "@reconcile/api";

/** Replaces `db` and compacts the history while the informer is cut off, and logs the handler's calls. */
export async function recreateWhileCutOff(): Promise<string[]> {
  const sim = new Simulation({ seed: 1, drain });
  const storage = new Storage();
  storage.create("db");
  const log: string[] = [];
  new Scene(
    sim,
    (world) => {
      const informer = new Informer<Pod>(world);
      informer.addEventHandler({
        onAdd: (pod) => void log.push(`onAdd(${show(pod)})`),
        onUpdate: (old, pod) => void log.push(`onUpdate(${show(old)}, ${show(pod)})`),
        onDelete: (pod) => void log.push(`onDelete(${show(pod)})`),
      });
      return informer;
    },
    { storage },
  );
  schedule(
    sim,
    Scene.processes,
    [
      { at: 2_000, kind: "cut", group: ["informer"] },
      { at: 3_000, kind: "custom", id: "recreate" },
      { at: 10_000, kind: "heal" },
    ],
    () => {
      // The calls for the first list are not part of the question.
      log.length = 0;
      storage.delete("db");
      storage.create("db");
      storage.compact();
    },
  );
  await sim.run({ until: 60_000 });
  return log;
}
