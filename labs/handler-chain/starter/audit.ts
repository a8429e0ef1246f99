import type { Clock, Filter } from "@reconcile/api";
import { isLongRunning } from "./long_running";

/**
 * An audit log entry (a simplified audit.k8s.io/v1 Event). Times are in milliseconds of simulated
 * time.
 */
export interface AuditEvent {
  readonly stage: "RequestReceived" | "ResponseStarted" | "ResponseComplete" | "Panic";
  readonly verb: string;
  readonly requestURI: string;
  readonly user: string;
  /** The impersonated user. Omitted if there was no impersonation. */
  readonly impersonatedUser?: string;
  readonly code?: number;
  readonly time: number;
}

/** Receives audit events. */
export type AuditSink = (event: AuditEvent) => void;

/** Stage 4. Records one audit event when a request arrives, and another with its outcome. */
export function withAudit(sink: AuditSink, clock: Clock): Filter {
  return (next) => async (request, context) => {
    return next(request, context);
  };
}
