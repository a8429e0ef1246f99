import { suggestsClientDelay, type Random } from "@reconcile/api";
import type { RetryPolicy } from "./agent";

const initialDelay = 800;
const maxDelay = 30_000;
const resetAfter = 120_000;

/** Exponential backoff with jitter, using the same parameters as client-go's reflector. */
export function newBackoff(random: Pick<Random, "next">): RetryPolicy {
  let base = initialDelay;
  let lastFailure = -Infinity;
  return {
    delay(error, now) {
      base = now - lastFailure > resetAfter ? initialDelay : Math.min(base * 2, maxDelay);
      lastFailure = now;
      const retryAfter = (suggestsClientDelay(error) ?? 0) * 1000;
      return Math.max(base, retryAfter) * (1 + random.next());
    },
  };
}
