import type { Pod } from "@reconcile/api";
import { formatAnnotation } from "./agent";

/** Returns the `Accept` header for a list request. It must work for any resource. */
export function acceptHeader(metadataOnly: boolean): string {
  throw new Error("not written yet: acceptHeader");
}

/** The informer's transform function. Returns the trimmed pod that the cache stores. */
export function trimPod({ metadata = {}, spec, status }: Pod): Pod {
  throw new Error("not written yet: trimPod");
}
