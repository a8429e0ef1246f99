import type { RequestInfo } from "@reconcile/api";

const longRunningSubresources = ["attach", "exec", "log", "portforward", "proxy"];

/**
 * Whether a request stays open for as long as the client listens. Such requests are exempt from the
 * in-flight limits and the timeout (BasicLongRunningRequestCheck in Kubernetes).
 */
export function isLongRunning({ verb, subresource, isResourceRequest }: RequestInfo): boolean {
  return (
    verb === "watch" ||
    verb === "proxy" ||
    (isResourceRequest && longRunningSubresources.includes(subresource))
  );
}
