import type { Clock, Log, Node, ResourceList } from "@reconcile/api";
import { NodeReporter } from "@/labs/node-health/solution/kubelet";
import type { MeasuredCondition, Measurement } from "@/labs/node-health/solution/nodes";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { withNodeInfo } from "./node-info";

export type { MeasuredCondition };

/** The measurements that a kubelet adds to its node's status. A condition that is left out keeps its last value. */
export type Measurements = Partial<Measurement>;

const ready: MeasuredCondition = { type: "Ready", status: "True", reason: "KubeletReady" };

/** Connects the `node-health` lab's kubelet half to the API server. */
export class Heartbeat {
  readonly #reporter: NodeReporter;

  constructor(
    client: ClusterClient,
    node: Node,
    clock: Clock,
    measure: () => Measurements = () => ({}),
    log?: Log,
  ) {
    this.#reporter = new NodeReporter(
      {
        clock,
        nodes: client.nodes(),
        leases: client.leases("kube-node-lease"),
        measure(stored) {
          const { conditions = [], allocatable } = measure();
          return {
            conditions: [...conditions, ready],
            allocatable: { ...allocatableOf(stored), ...allocatable },
          };
        },
        warn: (message, error) => log?.warn(`${message}: ${(error as Error).message}`),
      },
      withNodeInfo(node),
    );
  }

  /** Registers the node, and then keeps it alive. */
  run(): Promise<never> {
    return this.#reporter.run();
  }

  keepAlive(): Promise<never> {
    return this.#reporter.keepAlive();
  }

  /** Posts a changed measurement now. If that fails, the next heartbeat posts it. */
  postStatus(): void {
    void this.#reporter.syncStatus();
  }
}

/** An administrator advertises an extended resource in the node's capacity, and the kubelet makes it allocatable. */
function allocatableOf({ status: { capacity = {}, allocatable = {} } = {} }: Node): ResourceList {
  const isExtended = ([name]: readonly [string, unknown]) => name.includes("/");
  return Object.fromEntries([
    ...Object.entries(allocatable).filter((entry) => !isExtended(entry)),
    ...Object.entries(capacity).filter(isExtended),
  ]);
}
