import { suggestsClientDelay, type Random } from "@reconcile/api";
import type { RetryPolicy } from "./agent";

const initialDelay = 800;
const maxDelay = 30_000;
const resetAfter = 120_000;

/** Exponential backoff with jitter, using the same parameters as client-go's reflector. */
export function newBackoff(random: Pick<Random, "next">): RetryPolicy {
  throw new Error("not written yet: newBackoff");
}
