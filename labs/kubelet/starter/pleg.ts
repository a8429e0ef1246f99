import { RpcError, type CRIContainerState, type RuntimeService } from "@reconcile/api";
import { podUidLabel } from "./pod_config";

/** A state change of a container or a sandbox. Sandboxes use the same event types as containers. */
export interface PodLifecycleEvent {
  readonly type: "ContainerStarted" | "ContainerDied" | "ContainerRemoved" | "ContainerChanged";
  /** The uid of the pod that the container belongs to. */
  readonly pod: string;
  readonly id: string;
}

type State = "running" | "exited" | "unknown";

/** The containers and sandboxes in one listing, keyed by id. */
type Records = ReadonlyMap<string, { readonly pod: string; readonly state: State }>;

/**
 * Stage 11. The pod lifecycle event generator (PLEG). It detects changes in the runtime by comparing
 * consecutive listings.
 */
export class Pleg {
  readonly #runtime: RuntimeService;
  #records: Records = new Map();

  constructor(runtime: RuntimeService) {
    this.#runtime = runtime;
  }

  /** Called once a second. Returns the events since the previous call. */
  async relist(): Promise<PodLifecycleEvent[]> {
    throw new Error("not written yet: Pleg.relist");
  }

  /** Returns the uids of all pods that had a container or sandbox in the last listing. */
  pods(): string[] {
    return [...new Set([...this.#records.values()].map(({ pod }) => pod))];
  }

  /**
   * Given. Lists the runtime's containers and sandboxes. If the call fails, returns the previous
   * listing.
   */
  async #list(): Promise<Records> {
    try {
      const sandboxes = await this.#runtime.listPodSandbox();
      const containers = await this.#runtime.listContainers();
      return new Map([
        ...sandboxes.map(({ id, labels, state }) => {
          const running = state === "SANDBOX_READY";
          return [id, recordOf(labels, running ? "running" : "exited")] as const;
        }),
        ...containers.map(
          ({ id, labels, state }) => [id, recordOf(labels, stateOf(state))] as const,
        ),
      ]);
    } catch (error) {
      if (error instanceof RpcError) return this.#records;
      throw error;
    }
  }
}

function recordOf(labels: Readonly<Record<string, string>>, state: State) {
  return { pod: labels[podUidLabel] ?? "", state };
}

function stateOf(state: CRIContainerState): State {
  if (state === "CONTAINER_RUNNING") return "running";
  return state === "CONTAINER_EXITED" ? "exited" : "unknown";
}

/**
 * Given. Returns the events for a state change. An undefined state means that the container is not
 * listed.
 */
function eventsOf(before: State | undefined, now: State | undefined): PodLifecycleEvent["type"][] {
  if (before === now) return [];
  switch (now) {
    case "running":
      return ["ContainerStarted"];
    case "exited":
      return ["ContainerDied"];
    case "unknown":
      return ["ContainerChanged"];
    case undefined:
      // If the exit was never observed, report it first.
      return before === "exited" ? ["ContainerRemoved"] : ["ContainerDied", "ContainerRemoved"];
  }
}
