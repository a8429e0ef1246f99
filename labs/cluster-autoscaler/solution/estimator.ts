import type { Node, Pod } from "@reconcile/api";
import { allocatableOf, requestsOf } from "./resources";
import type { Snapshot } from "./snapshot";

export interface Estimate {
  readonly nodeCount: number;
  /** The pods that would be scheduled on those nodes. */
  readonly pods: readonly Pod[];
}

/** How many new nodes like `template` the pods need, up to `maxNodes` (binpacking_estimator.go). */
export function estimate(
  snapshot: Snapshot,
  pods: readonly Pod[],
  template: Node,
  maxNodes: number,
): Estimate {
  const trial = snapshot.fork();
  const added: string[] = [];
  const placed: Pod[] = [];
  for (const pod of [...pods].sort((a, b) => sizeOf(b, template) - sizeOf(a, template))) {
    if (trial.schedule(pod, added)) {
      placed.push(pod);
    } else if (added.length < maxNodes) {
      const name = trial.addNode(template);
      if (trial.schedule(pod, [name])) {
        added.push(name);
        placed.push(pod);
      } else {
        trial.removeNode(name);
      }
    }
  }
  return { nodeCount: added.length, pods: placed };
}

function sizeOf(pod: Pod, template: Node): number {
  const requests = requestsOf([pod]);
  const { cpu, memory } = allocatableOf(template);
  return requests.cpu / cpu + requests.memory / memory;
}
