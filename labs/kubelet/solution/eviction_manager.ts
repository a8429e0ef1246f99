import { parseQuantity, type Pod, type Quantity } from "@reconcile/api";
import {
  rankPods,
  thresholdsMet,
  thresholdsMetGracePeriod,
  type Observation,
  type Observations,
  type PodUsage,
} from "./eviction";
import { signals, type PressureCondition, type Signal, type Threshold } from "./thresholds";

/** How long a node condition stays set after it was last observed, in ms. */
export const pressureTransitionPeriod = 300_000;

/**
 * Checks the node for resource pressure every 10 seconds
 * (pkg/kubelet/eviction/eviction_manager.go). Given. It calls your functions. The real kubelet
 * first tries to remove unused images and dead containers, which this lab omits.
 */
export class EvictionManager {
  /** Conditions stay for a while after they were last observed, so that they do not flap. */
  conditions: readonly PressureCondition[] = [];
  readonly #thresholds: readonly Threshold[];
  readonly #transitionPeriod: number;
  #observedAt: ReadonlyMap<Threshold, number> = new Map();
  #conditionsAt: ReadonlyMap<PressureCondition, number> = new Map();
  #last: Observations = {};

  /** @param transitionPeriod in ms */
  constructor(thresholds: readonly Threshold[], transitionPeriod = pressureTransitionPeriod) {
    this.#thresholds = thresholds;
    this.#transitionPeriod = transitionPeriod;
  }

  /**
   * Returns the one pod to evict now and the signal that caused it, or undefined if no eviction is
   * needed.
   */
  synchronize(
    observations: Observations,
    pods: readonly PodUsage[],
    now: number,
  ): { readonly pod: Pod; readonly signal: Signal } | undefined {
    // A threshold stays met until `minReclaim` has also been freed.
    const unresolved = thresholdsMet([...this.#observedAt.keys()], observations, true);
    const met = new Set([...thresholdsMet(this.#thresholds, observations), ...unresolved]);
    this.#observedAt = firstObservedAt([...met], this.#observedAt, now);
    this.#conditionsAt = conditionsLastObservedAt(
      nodeConditions([...met].map(({ signal }) => signal)),
      this.#conditionsAt,
      now,
    );
    this.conditions = conditionsObservedSince(this.#conditionsAt, this.#transitionPeriod, now);

    const last = this.#last;
    this.#last = observations;
    const due = thresholdsMetGracePeriod(this.#observedAt, now)
      .map(({ signal }) => signal)
      .filter((signal) => isNews(observations[signal], last[signal]));
    const [signal] = byImportance(due);
    const [first] = signal === undefined ? [] : rankPods(signal, pods);
    return signal && first && { pod: first.pod, signal };
  }
}

/** Returns the time at which each threshold was first met. */
export function firstObservedAt(
  met: readonly Threshold[],
  last: ReadonlyMap<Threshold, number>,
  now: number,
): Map<Threshold, number> {
  return new Map(met.map((threshold) => [threshold, last.get(threshold) ?? now]));
}

/**
 * Whether the observation is newer than the last one. This keeps the kubelet from evicting a second
 * pod based on stale data.
 */
export function isNews(observed: Observation | undefined, last: Observation | undefined): boolean {
  if (observed === undefined) return false;
  return last?.time === undefined || observed.time === undefined || observed.time > last.time;
}

export function nodeConditions(met: readonly string[]): PressureCondition[] {
  return [...new Set(met.flatMap((signal) => factsOf(signal)?.condition ?? []))];
}

export function conditionsLastObservedAt(
  observed: readonly PressureCondition[],
  last: ReadonlyMap<PressureCondition, number>,
  now: number,
): Map<PressureCondition, number> {
  return new Map([...last, ...observed.map((condition) => [condition, now] as const)]);
}

export function conditionsObservedSince(
  observedAt: ReadonlyMap<PressureCondition, number>,
  period: number,
  now: number,
): PressureCondition[] {
  return [...observedAt].filter(([, at]) => now - at < period).map(([condition]) => condition);
}

/**
 * Sorts memory signals first, because the kernel kills processes when memory runs out. Signals with
 * no resource to reclaim come last.
 */
export function byImportance<S extends string>(met: readonly S[]): S[] {
  const placeOf = (signal: string) => {
    const resource = factsOf(signal)?.resource;
    return resource === "memory" ? 0 : resource !== undefined ? 1 : 2;
  };
  return [...met].sort((a, b) => placeOf(a) - placeOf(b));
}

/** Returns the resource of the first signal that has a reclaimable resource. */
export function reclaimable(met: readonly string[]): string | undefined {
  return met.map((signal) => factsOf(signal)?.resource).find((resource) => resource !== undefined);
}

function factsOf(signal: string) {
  return Object.hasOwn(signals, signal) ? signals[signal as Signal] : undefined;
}

/** The resource usage of one container. */
export interface ContainerUsage {
  readonly name: string;
  readonly usage: Quantity;
}

/**
 * Returns the status message for an evicted pod, and the containers that exceeded their requests.
 */
export function evictionMessage(
  resource: string,
  { spec }: Pod,
  containers: readonly ContainerUsage[],
): { readonly message: string; readonly offending: readonly ContainerUsage[] } {
  const known = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  const requestOf = (name: string) =>
    parseQuantity(
      known.find((container) => container.name === name)?.resources?.requests?.[resource] ?? "0",
    );
  const offending = containers.filter(
    ({ name, usage }) =>
      known.some((container) => container.name === name) && usage.cmp(requestOf(name)) > 0,
  );
  const parts = offending.map(
    ({ name, usage }) =>
      `Container ${name} was using ${usage}, request is ${requestOf(name)}, has larger consumption of ${resource}. `,
  );
  return { message: `The node was low on resource: ${resource}. ${parts.join("")}`, offending };
}
