import { isConflict, isNotFound, type Node, type Pod } from "@reconcile/api";
import type { CollectorClient } from "./clients";
import { isTerminating, nameOf, outOfServiceTaint, quarantine } from "./objects";

/** Tells whether an administrator has declared the node shut down, and its status agrees. */
function isOutOfService({ spec, status }: Node): boolean {
  const isReady = status?.conditions?.some((one) => one.type === "Ready" && one.status === "True");
  return !isReady && (spec?.taints ?? []).some(({ key }) => key === outOfServiceTaint);
}

/**
 * Force-deletes the pods whose kubelet will never confirm that they have stopped
 * (pkg/controller/podgc). Upstream also marks each pod as failed first.
 */
export class PodCollector {
  readonly #client: CollectorClient;
  /** The time at which each node was first found to be missing, by name. */
  #missingSince = new Map<string, number>();

  constructor(client: CollectorClient) {
    this.#client = client;
  }

  /** Runs one round. `pods` and `nodes` come from caches, and `now` is in ms. */
  async collect(
    pods: readonly Pod[],
    nodes: ReadonlyMap<string, Node>,
    now: number,
  ): Promise<void> {
    const fenced: Pod[] = [];
    const orphans = new Map<string, Pod[]>();
    for (const pod of pods) {
      const name = pod.spec?.nodeName;
      if (!name) continue;
      const node = nodes.get(name);
      if (node === undefined) orphans.set(name, [...(orphans.get(name) ?? []), pod]);
      else if (isTerminating(pod) && isOutOfService(node)) fenced.push(pod);
    }
    this.#missingSince = new Map(
      [...orphans.keys()].map((name) => [name, this.#missingSince.get(name) ?? now]),
    );

    for (const pod of fenced) await this.#forceDelete(pod);
    for (const [name, since] of this.#missingSince) {
      // A new node may be missing only from the cache, so check with the API server before deleting
      // its pods.
      if (now - since < quarantine || (await this.#exists(name))) continue;
      for (const pod of orphans.get(name) ?? []) await this.#forceDelete(pod);
    }
  }

  async #exists(node: string): Promise<boolean> {
    try {
      await this.#client.getNode(node);
      return true;
    } catch (error) {
      if (isNotFound(error)) return false;
      throw error;
    }
  }

  async #forceDelete(pod: Pod): Promise<void> {
    const { namespace = "", uid } = pod.metadata ?? {};
    // The UID precondition protects the pod's replacement, which may already have the same name on
    // a healthy node.
    const options = { gracePeriodSeconds: 0, preconditions: { uid } };
    try {
      await this.#client.deletePod(namespace, nameOf(pod), options);
    } catch (error) {
      if (!isNotFound(error) && !isConflict(error)) throw error;
    }
  }
}
