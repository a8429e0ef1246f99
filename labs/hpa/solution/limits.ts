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
  if (desired < min) return { replicas: min, reason: "TooFewReplicas" };
  return capped(desired, Math.max(2 * current, 4), max);
}

/** The net change over the last `periodSeconds`. */
export function changeInPeriod(
  events: readonly ScaleEvent[],
  periodSeconds: number,
  now: number,
): number {
  return events
    .filter(({ time }) => now - time < periodSeconds * 1000)
    .reduce((sum, { change }) => sum + change, 0);
}

/** Returns the highest (up) or lowest (down) replica count that the policies allow. */
export function rateLimit(
  direction: "up" | "down",
  current: number,
  rules: RateRules,
  events: readonly ScaleEvent[],
  now: number,
): number {
  if (rules.selectPolicy === "Disabled") return current;
  const up = direction === "up";
  const limits = rules.policies.map(({ type, value, periodSeconds }) => {
    const start = current - changeInPeriod(events, periodSeconds, now);
    if (type === "Pods") return up ? start + value : start - value;
    return up ? Math.ceil(start * (1 + value / 100)) : Math.trunc(start * (1 - value / 100));
  });
  const takeHighest = rules.selectPolicy === (up ? "Max" : "Min");
  const limit = takeHighest ? Math.max(...limits) : Math.min(...limits);
  return up ? Math.max(limit, current) : Math.min(limit, current);
}

/** Applies the limits for an HPA that has a `spec.behavior`. */
export function limitWithBehavior(
  { current, desired, min, max }: ScaleRequest,
  rules: PerDirection<RateRules>,
  events: readonly ScaleEvent[],
  now: number,
): Limited {
  if (desired > current)
    return capped(desired, rateLimit("up", current, rules.up, events, now), max);
  if (desired < current)
    return floored(desired, rateLimit("down", current, rules.down, events, now), min);
  return { replicas: desired, reason: "DesiredWithinRange" };
}

function capped(desired: number, limit: number, max: number): Limited {
  if (desired <= Math.min(limit, max)) return { replicas: desired, reason: "DesiredWithinRange" };
  if (limit < max) return { replicas: limit, reason: "ScaleUpLimit" };
  return { replicas: max, reason: "TooManyReplicas" };
}

function floored(desired: number, limit: number, min: number): Limited {
  if (desired >= Math.max(limit, min)) return { replicas: desired, reason: "DesiredWithinRange" };
  if (limit > min) return { replicas: limit, reason: "ScaleDownLimit" };
  return { replicas: min, reason: "TooFewReplicas" };
}
