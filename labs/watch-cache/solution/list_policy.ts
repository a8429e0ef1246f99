import type { ListOptions } from "@reconcile/api";

/**
 * Whether a list must be served by the underlying storage (`shouldDelegateList` in
 * k8s.io/apiserver/pkg/storage/cacher/cacher.go). This follows Kubernetes with
 * ConsistentListFromCache turned off, because that feature needs etcd's progress notifications.
 */
export function shouldDelegateList({
  resourceVersion = "",
  resourceVersionMatch,
  limit = 0,
  continue: token = "",
}: ListOptions): boolean {
  const newest = resourceVersion === "";
  const page = token !== "" || (limit > 0 && resourceVersion !== "0");
  return newest || page || resourceVersionMatch === "Exact";
}
