import { isGone, isResourceExpired, isTooManyRequests, statusCause } from "@reconcile/api";

/** Whether the error is a 410, meaning that the requested resource version has been compacted. */
export function isExpiredError(error: unknown): boolean {
  return isResourceExpired(error) || isGone(error);
}

/** Whether the error means that the server has not reached the requested resource version yet. */
export function isTooLargeResourceVersionError(error: unknown): boolean {
  return statusCause(error, "ResourceVersionTooLarge") !== undefined;
}

/**
 * Whether the watch can be retried from the same version. This is true if the server was busy or
 * unreachable.
 */
export function isWatchErrorRetriable(error: unknown): boolean {
  return isTooManyRequests(error) || (error instanceof Error && error.name === "ConnectionError");
}
