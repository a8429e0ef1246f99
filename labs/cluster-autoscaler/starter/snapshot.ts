import type { Node, Pod } from "@reconcile/api";

export interface NodeState {
  readonly name: string;
  readonly node: Node;
  readonly pods: readonly Pod[];
}

/** The scheduler's filters. Given a pod and the whole cluster, returns a check for one node. */
export type Filters = (pod: Pod, cluster: readonly NodeState[]) => (node: NodeState) => boolean;

/** An in-memory copy of the cluster, for simulations. */
export class Snapshot {
  readonly #filters: Filters;
  readonly #states: Map<string, NodeState>;

  constructor(filters: Filters, nodes: readonly NodeState[] = []) {
    this.#filters = filters;
    this.#states = new Map(nodes.map((state) => [state.name, state]));
  }

  /** A copy that you can change without affecting this snapshot. */
  fork(): Snapshot {
    return new Snapshot(this.#filters, this.nodes());
  }

  nodes(): NodeState[] {
    return [...this.#states.values()];
  }

  get(name: string): NodeState {
    const state = this.#states.get(name);
    if (state === undefined) throw new Error(`the snapshot has no node named ${name}`);
    return state;
  }

  /** Adds an empty node that looks like `template`, and returns its name. */
  addNode(template: Node): string {
    let number = this.#states.size;
    while (this.#states.has(`simulated-${number}`)) number++;
    const name = `simulated-${number}`;
    this.#states.set(name, { name, node: fromTemplate(template, name), pods: [] });
    return name;
  }

  /** Removes a node along with its pods. */
  removeNode(name: string): void {
    this.#states.delete(name);
  }

  /**
   * Puts the pod on the first of these nodes (by default, all of them) that passes the filters.
   * Returns false if none does.
   */
  schedule(pod: Pod, names?: readonly string[]): boolean {
    const all = this.nodes();
    const found = (names?.map((name) => this.get(name)) ?? all).find(this.#filters(pod, all));
    if (found) this.#states.set(found.name, { ...found, pods: [...found.pods, pod] });
    return found !== undefined;
  }
}

export function fromTemplate(template: Node, name: string): Node {
  const labels = { ...template.metadata?.labels, "kubernetes.io/hostname": name };
  return { ...template, metadata: { ...template.metadata, name, labels } };
}
