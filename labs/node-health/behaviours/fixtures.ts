import type { KubernetesObject, Node, NodeCondition } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { Table, type TableClient, type Verb } from "../play/table";
import type { Context } from "./student";

/** A Lease's timestamp for a time in seconds. */
export const leaseTime = (seconds: number): string =>
  timestamp(1000 * seconds).replace("Z", ".000000Z");

export type Readiness = NodeCondition["status"] | "none";

export function nodeWith(name: string, ready: Readiness, zone = "a"): Node {
  return {
    metadata: { name, labels: { "topology.kubernetes.io/zone": zone } },
    status: ready === "none" ? {} : { conditions: [{ type: "Ready", status: ready }] },
  };
}

/** One resource of an API server, for a test that plays a single kubelet. */
export class Server<T extends KubernetesObject> {
  readonly table: Table<T>;
  readonly client: TableClient<T>;
  readonly requests: { readonly verb: Verb; readonly time: number }[] = [];
  /** Runs before each request, and may throw to make it fail. */
  intercept: (verb: Verb) => void = () => {};

  constructor(sim: ReturnType<Context["sim"]>, resource: string) {
    this.table = new Table<T>(resource);
    this.client = this.table.client((verb) => {
      this.requests.push({ verb, time: sim.now });
      sim.state("apiserver", { request: `${verb} ${resource}`, count: this.requests.length });
      this.intercept(verb);
    });
  }
}

/** Waits for a call, and says whether it resolved. */
export const outcomeOf = (call: Promise<unknown>): Promise<"resolved" | "rejected"> =>
  call.then(
    () => "resolved",
    () => "rejected",
  );
