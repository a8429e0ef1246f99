import type { ListOptions } from "@reconcile/api";

/** Stage 4. Whether a list must go to the storage because the cache cannot serve it. */
export function shouldDelegateList(options: ListOptions): boolean {
  throw new Error("not written yet: shouldDelegateList");
}
