import { jitterFactor, type ElectionTimes } from "./config";

/**
 * Throws if the durations would allow two leaders at once, or make a leader give up after a single
 * attempt (leaderelection.go, NewLeaderElector).
 */
export function validateTimes({ leaseDuration, renewDeadline, retryPeriod }: ElectionTimes): void {
  if (!(retryPeriod > 0)) throw new Error("retryPeriod must be greater than zero");
  if (leaseDuration <= renewDeadline)
    throw new Error("leaseDuration must be greater than renewDeadline");
  if (renewDeadline <= retryPeriod * jitterFactor)
    throw new Error("renewDeadline must be greater than retryPeriod * jitterFactor");
}
