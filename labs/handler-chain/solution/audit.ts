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
  /** The impersonated user, if the request used impersonation. */
  readonly impersonatedUser?: string;
  readonly code?: number;
  readonly time: number;
}

/** Receives audit events. */
export type AuditSink = (event: AuditEvent) => void;

/**
 * Records an audit event when a request arrives, and another when it ends
 * (endpoints/filters/audit.go). For a long-running request, it records the start of the response
 * instead, because the end may be hours away.
 */
export function withAudit(sink: AuditSink, clock: Clock): Filter {
  return (next) => async (request, context) => {
    const user = context.user?.username ?? "";
    const note = (stage: AuditEvent["stage"], code?: number) => {
      const acting =
        context.impersonator === undefined
          ? {}
          : { impersonatedUser: context.user?.username ?? "" };
      sink({
        stage,
        verb: context.info?.verb ?? "",
        requestURI: request.url,
        user,
        ...acting,
        ...(code === undefined ? {} : { code }),
        time: clock.now(),
      });
    };
    note("RequestReceived");
    try {
      const response = await next(request, context);
      note(
        context.info && isLongRunning(context.info) && response.status === 200
          ? "ResponseStarted"
          : "ResponseComplete",
        response.status,
      );
      return response;
    } catch (error) {
      note("Panic", 500);
      throw error;
    }
  };
}
