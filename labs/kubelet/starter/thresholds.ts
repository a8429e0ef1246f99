import { newQuantity, parseQuantity, type Quantity } from "@reconcile/api";

/**
 * Parses eviction thresholds from the kubelet's settings, such as `evictionHard` and `evictionSoft`
 * (pkg/kubelet/eviction/helpers.go). Given.
 */

/** An eviction signal: a value that the kubelet measures. */
export type Signal =
  | "memory.available"
  | "allocatableMemory.available"
  | "nodefs.available"
  | "nodefs.inodesFree"
  | "imagefs.available"
  | "imagefs.inodesFree"
  | "containerfs.available"
  | "containerfs.inodesFree"
  | "pid.available";

export type PressureCondition = "MemoryPressure" | "DiskPressure" | "PIDPressure";

/** An absolute quantity, or a fraction of the capacity (0.1 is 10%). */
export type Amount = { readonly quantity: Quantity } | { readonly percentage: number };

/** An eviction threshold. It is met while less than `value` is available. */
export interface Threshold {
  readonly signal: Signal;
  readonly value: Amount;
  /**
   * How long the threshold must be met before a pod is evicted, in ms. It is 0 for a hard
   * threshold.
   */
  readonly gracePeriod: number;
  /**
   * The extra amount, on top of `value`, that must be available before the kubelet stops evicting.
   */
  readonly minReclaim?: Amount;
}

interface SignalFacts {
  readonly resource: "memory" | "ephemeral-storage" | "inodes" | "pids";
  readonly condition: PressureCondition;
}

const memory: SignalFacts = { resource: "memory", condition: "MemoryPressure" };
const disk: SignalFacts = { resource: "ephemeral-storage", condition: "DiskPressure" };
const inodes: SignalFacts = { resource: "inodes", condition: "DiskPressure" };

/** The resource that each signal measures, and the node condition that it sets. */
export const signals: Readonly<Record<Signal, SignalFacts>> = {
  "memory.available": memory,
  "allocatableMemory.available": memory,
  "nodefs.available": disk,
  "nodefs.inodesFree": inodes,
  "imagefs.available": disk,
  "imagefs.inodesFree": inodes,
  "containerfs.available": disk,
  "containerfs.inodesFree": inodes,
  "pid.available": { resource: "pids", condition: "PIDPressure" },
};

/**
 * Settings keyed by signal, such as `{ "memory.available": "100Mi", "nodefs.available": "10%" }`.
 */
export type Settings = Readonly<Record<string, string>>;

export interface EvictionConfig {
  readonly evictionHard?: Settings;
  readonly evictionSoft?: Settings;
  /** Durations such as `1m30s`. */
  readonly evictionSoftGracePeriod?: Settings;
  readonly evictionMinimumReclaim?: Settings;
  /**
   * If this includes `pods`, the total usage of all pods is limited to the node's allocatable
   * resources.
   */
  readonly enforceNodeAllocatable?: readonly string[];
}

/** Converts an amount, which may be a percentage, to an absolute quantity. */
export function quantityOf(amount: Amount, capacity: Quantity): Quantity {
  if ("quantity" in amount) return amount.quantity;
  // Kubernetes stores percentages in single precision. The rounding matters when usage is exactly
  // at the threshold.
  return newQuantity(Math.trunc(capacity.value() * Math.fround(amount.percentage)), "BinarySI");
}

/** The kubelet's default hard thresholds. */
export const defaultEvictionHard: Settings = {
  "memory.available": "100Mi",
  "nodefs.available": "10%",
  "nodefs.inodesFree": "5%",
  "imagefs.available": "15%",
  "imagefs.inodesFree": "5%",
};

/** Throws if the settings are invalid. A real kubelet would refuse to start. */
export function parseThresholds({
  evictionHard = {},
  evictionSoft = {},
  evictionSoftGracePeriod = {},
  evictionMinimumReclaim = {},
  enforceNodeAllocatable = [],
}: EvictionConfig): Threshold[] {
  const gracePeriods = new Map(entries(evictionSoftGracePeriod, parseDuration));
  const reclaims = new Map(entries(evictionMinimumReclaim, parseReclaim));
  const hard = entries(evictionHard, parseAmount).map(([signal, value]) => ({
    signal,
    value,
    gracePeriod: 0,
  }));
  const soft = entries(evictionSoft, parseAmount).map(([signal, value]) => {
    const gracePeriod = gracePeriods.get(signal);
    if (gracePeriod === undefined && value !== undefined)
      throw new Error(`grace period must be specified for the soft eviction threshold ${signal}`);
    return { signal, value, gracePeriod: gracePeriod ?? 0 };
  });
  const thresholds = [...hard, ...soft].flatMap(({ signal, value, gracePeriod }): Threshold[] => {
    if (value === undefined) return [];
    const minReclaim = reclaims.get(signal);
    return [{ signal, value, gracePeriod, ...(minReclaim && { minReclaim }) }];
  });
  if (!enforceNodeAllocatable.includes("pods")) return thresholds;
  const allocatable = thresholds
    .filter(({ signal, gracePeriod }) => signal === "memory.available" && gracePeriod === 0)
    .map((threshold): Threshold => ({ ...threshold, signal: "allocatableMemory.available" }));
  return [...thresholds, ...allocatable];
}

function entries<T>(settings: Settings, parse: (text: string) => T): [Signal, T][] {
  return Object.entries(settings).map(([signal, text]) => {
    if (!Object.hasOwn(signals, signal)) throw new Error(`unsupported eviction signal ${signal}`);
    return [signal as Signal, parse(text)];
  });
}

/** Returns undefined for 0% and 100%, which disable the threshold. */
function parseAmount(text: string): Amount | undefined {
  if (text === "0%" || text === "100%") return undefined;
  const amount = parseReclaim(text);
  const tooMuch = "percentage" in amount && amount.percentage > 1;
  if (tooMuch || ("quantity" in amount && amount.quantity.isZero()))
    throw new Error(`eviction threshold ${text} must be more than nothing and at most 100%`);
  return amount;
}

function parseReclaim(text: string): Amount {
  if (text.endsWith("%")) {
    const percentage = parsePercentage(text);
    if (percentage <= 0) throw new Error(`${text} must be positive`);
    return { percentage };
  }
  const quantity = parseQuantity(text);
  if (quantity.sign() < 0) throw new Error(`${text} must not be negative`);
  return { quantity };
}

/** Parses `"25.5%"` as 0.255. */
export function parsePercentage(text: string): number {
  const digits = text.replace(/%+$/, "");
  if (!/^[+-]?(\d+\.?\d*|\.\d+)$/.test(digits)) throw new Error(`"${text}" is not a percentage`);
  return Number(digits) / 100;
}

const units: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1 };

/** Parses a Go duration, such as `1m30s`. */
function parseDuration(text: string): number {
  if (text === "0") return 0;
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ms|[hms])/g)];
  if (text === "" || parts.map(([part]) => part).join("") !== text)
    throw new Error(`"${text}" is not a duration such as 1m30s`);
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (units[unit] ?? 0), 0);
}
