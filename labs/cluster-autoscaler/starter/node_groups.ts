import type { Node } from "@reconcile/api";
import { config } from "./config";

/** A set of identical machines that the cloud can resize. */
export interface NodeGroup {
  readonly id: string;
  readonly minSize: number;
  readonly maxSize: number;
  /** The number of machines requested, including those that are still booting. */
  readonly targetSize: number;
  /** The names of the nodes that have joined the cluster. */
  readonly nodes: readonly string[];
  /** The template for the group's new nodes. */
  readonly template: Node;
}

/** Detects when requested machines never arrive, and backs off from their group for a while. */
export class ProvisioningTracker {
  readonly #orderedAt = new Map<string, number>();
  readonly #backoffs = new Map<string, { duration: number; until: number }>();

  ordered(group: NodeGroup, now: number): void {
    this.#orderedAt.set(group.id, now);
  }

  /** Call this every round. Returns the groups whose scale-ups have just timed out. */
  update(groups: readonly NodeGroup[], now: number): NodeGroup[] {
    const timedOut: NodeGroup[] = [];
    for (const group of groups) {
      const since = this.#orderedAt.get(group.id);
      if (group.nodes.length >= group.targetSize) {
        if (this.#orderedAt.delete(group.id)) this.#backoffs.delete(group.id);
      } else if (since === undefined) {
        this.ordered(group, now);
      } else if (now - since >= config.maxNodeProvisionTime) {
        this.#backOff(group, now);
        timedOut.push(group);
      }
    }
    return timedOut;
  }

  isBackedOff({ id }: NodeGroup, now: number): boolean {
    return now < (this.#backoffs.get(id)?.until ?? -Infinity);
  }

  #backOff({ id }: NodeGroup, now: number): void {
    const last = this.#backoffs.get(id);
    const duration = last
      ? Math.min(2 * last.duration, config.maxNodeGroupBackoff)
      : config.initialNodeGroupBackoff;
    this.#backoffs.set(id, { duration, until: now + duration });
    this.#orderedAt.delete(id);
  }
}
