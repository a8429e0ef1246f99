import type { Event, Pod } from "@reconcile/api";
import { diagnose } from "./diagnose";
import type { Affected, Finding } from "./diagnosis";
import { quote, timeOf } from "./events";
import { createErrors, recognize } from "./patterns";

/**
 * Stage 6. Returns the cluster's problems, the most widespread first. `events` covers all kinds of
 * objects, in any order.
 */
export function inspect(pods: readonly Pod[], events: readonly Event[]): Finding[] {
  throw new Error("not written yet: inspect");
}
