import type { PerDirection, RateRules } from "./config";

export interface ScaleRequest {
  readonly current: number;
  readonly desired: number;
  readonly min: number;
  readonly max: number;
}

export interface Limited {
  readonly replicas: number;
  /** The reason shown in the HPA's `ScalingLimited` condition. */
  readonly reason:
    "DesiredWithinRange" | "TooFewReplicas" | "TooManyReplicas" | "ScaleUpLimit" | "ScaleDownLimit";
}

/** A past change, at `time` ms: positive for pods added, negative for pods removed. */
export interface ScaleEvent {
  readonly change: number;
  readonly time: number;
}

/** Applies the limits for an HPA that has no `spec.behavior`. */
export function limitWithoutBehavior({ current, desired, min, max }: ScaleRequest): Limited {
  throw new Error("not written yet: limitWithoutBehavior");
}

/** The net change over the last `periodSeconds`. */
export function changeInPeriod(
  events: readonly ScaleEvent[],
  periodSeconds: number,
  now: number,
): number {
  throw new Error("not written yet: changeInPeriod");
}

/** Returns the highest (up) or lowest (down) replica count that the policies allow. */
export function rateLimit(
  direction: "up" | "down",
  current: number,
  rules: RateRules,
  events: readonly ScaleEvent[],
  now: number,
): number {
  throw new Error("not written yet: rateLimit");
}

/** Applies the limits for an HPA that has a `spec.behavior`. */
export function limitWithBehavior(
  { current, desired, min, max }: ScaleRequest,
  rules: PerDirection<RateRules>,
  events: readonly ScaleEvent[],
  now: number,
): Limited {
  throw new Error("not written yet: limitWithBehavior");
}
