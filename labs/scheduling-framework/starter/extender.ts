import {
  podRequests,
  type ExtenderArgs,
  type ExtenderConfig,
  type ExtenderFilterResult,
  type HostPriority,
  type NodeInfo,
  type PluginStatus,
  type Pod,
  type RoundTripper,
} from "@reconcile/api";
import { newStatus } from "./status";

/** The result of filtering nodes with an extender. */
export interface ExtenderOutcome {
  readonly feasible: readonly NodeInfo[];
  readonly failed: ReadonlyMap<string, PluginStatus>;
}

/**
 * Stage 5. The scheduler's client for an extender, which is an HTTP service that filters and scores
 * nodes.
 */
export class HTTPExtender {
  readonly config: ExtenderConfig;
  readonly #roundTrip: RoundTripper;

  constructor(config: ExtenderConfig, roundTrip: RoundTripper) {
    this.config = config;
    this.#roundTrip = roundTrip;
  }

  /** Does the extender have to be called for this pod? */
  isInterested(pod: Pod): boolean {
    throw new Error("not written yet: HTTPExtender.isInterested");
  }

  /**
   * Asks the extender which of the nodes the pod may use. Throws if the extender can't be reached
   * or returns an error.
   */
  async filter(pod: Pod, nodes: readonly NodeInfo[]): Promise<ExtenderOutcome> {
    throw new Error("not written yet: HTTPExtender.filter");
  }

  /** Scores from 0 to 10, before they are multiplied by the weight. */
  async prioritize(pod: Pod, nodes: readonly NodeInfo[]): Promise<ReadonlyMap<string, number>> {
    throw new Error("not written yet: HTTPExtender.prioritize");
  }
}
