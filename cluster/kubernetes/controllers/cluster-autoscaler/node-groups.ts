import type { Node } from "@reconcile/api";
import type { NodeGroup } from "@/labs/cluster-autoscaler/solution/node_groups";
import type { Simulation } from "@/lib/sim";

export const nodeGroupService = "cloud.v1.NodeGroups";

export type NodeGroupSpec = Omit<NodeGroup, "nodes" | "targetSize">;

export interface Machines {
  /** Starts a machine and returns its node's name. */
  launch(template: Node): string;
  terminate(node: string): void;
}

/** It has no node while it's booting. */
interface Instance {
  readonly group: string;
  node?: string;
}

const bootTime = 30_000;

/** The cloud's resizable groups of machines. Each starts at its minimum size. */
export class NodeGroups {
  readonly #sim: Simulation;
  readonly #specs: readonly NodeGroupSpec[];
  readonly #machines: Machines;
  readonly #instances = new Set<Instance>();

  constructor(sim: Simulation, specs: readonly NodeGroupSpec[], machines: Machines) {
    this.#sim = sim;
    this.#specs = specs;
    this.#machines = machines;
    for (const { id, minSize } of specs) void this.resize(id, minSize);
  }

  async list(): Promise<NodeGroup[]> {
    return this.#specs.map((spec) => {
      const instances = this.#instancesOf(spec.id);
      return {
        ...spec,
        targetSize: instances.length,
        nodes: instances.flatMap(({ node }) => node ?? []),
      };
    });
  }

  /** Shrinking only cancels machines that are still booting. Running ones are terminated by name. */
  async resize(id: string, size: number): Promise<void> {
    const spec = this.#specs.find((each) => each.id === id);
    if (spec === undefined) throw new Error(`there is no node group ${id}`);
    if (size > spec.maxSize) {
      throw new Error(
        `node group ${id} can't have ${size} machines; its maximum is ${spec.maxSize}`,
      );
    }
    const instances = this.#instancesOf(id);
    for (const surplus of instances.slice(size))
      if (surplus.node === undefined) this.#instances.delete(surplus);
    for (let count = instances.length; count < size; count++) {
      const instance: Instance = { group: id };
      this.#instances.add(instance);
      this.#sim.at(this.#sim.now + bootTime, () => {
        if (this.#instances.has(instance)) instance.node = this.#machines.launch(spec.template);
      });
    }
  }

  async terminate(node: string): Promise<void> {
    if (this.forget(node)) this.#sim.at(this.#sim.now, () => this.#machines.terminate(node));
  }

  /** Takes a machine out of its group. Returns false if it wasn't in one. */
  forget(node: string): boolean {
    const instance = [...this.#instances].find((each) => each.node === node);
    return instance !== undefined && this.#instances.delete(instance);
  }

  #instancesOf(id: string): Instance[] {
    return [...this.#instances].filter(({ group }) => group === id);
  }
}
