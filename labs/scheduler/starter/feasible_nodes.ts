import type { NodeInfo, PluginStatus } from "@reconcile/api";

/** The nodes that passed, and the reasons why the others were rejected. */
export interface FilterOutcome {
  readonly feasible: readonly NodeInfo[];
  /** Keyed by node name. Contains only nodes that were checked. */
  readonly nodeToStatus: ReadonlyMap<string, PluginStatus>;
}

/**
 * Stage 14. Returns how many feasible nodes are enough. If the percentage is 0, it is derived from
 * the number of nodes.
 */
export function numFeasibleNodesToFind(
  percentageOfNodesToScore: number,
  numAllNodes: number,
): number {
  throw new Error("not written yet: numFeasibleNodesToFind");
}

/**
 * Stage 14. Finds feasible nodes for successive pods, rotating the starting point so that every node
 * gets checked.
 */
export class NodeSearch {
  readonly #percentageOfNodesToScore: number;

  constructor(percentageOfNodesToScore = 0) {
    this.#percentageOfNodesToScore = percentageOfNodesToScore;
  }

  /** Checks nodes, starting where the last search ended, until enough have passed. */
  findNodesThatPassFilters(
    nodes: readonly NodeInfo[],
    filter: (nodeInfo: NodeInfo) => PluginStatus | undefined,
  ): FilterOutcome {
    throw new Error("not written yet: NodeSearch.findNodesThatPassFilters");
  }
}
