import type {
  Authenticator,
  Authorizer,
  Clock,
  Filter,
  Log,
  RequestHandler,
  RoundTripper,
} from "@reconcile/api";
import { withAudit, type AuditSink } from "./audit";
import { withAuthentication } from "./authentication";
import { withAuthorization } from "./authorization";
import { withImpersonation } from "./impersonation";
import { withMaxInFlight, type InFlightLimits } from "./max_in_flight";
import { withPanicRecovery } from "./panic_recovery";
import { withRequestInfo } from "./request_info_filter";
import { withTimeout } from "./timeout";

/**
 * The default timeout, in ms, for requests that are not long-running (`RequestTimeout` in
 * pkg/server/config.go).
 */
export const defaultRequestTimeout = 60_000;

/** The dependencies and settings of the handler chain. */
export interface ChainConfig {
  readonly clock: Clock;
  readonly log: Log;
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly audit: AuditSink;
  readonly limits?: InFlightLimits;
  /** Defaults to `defaultRequestTimeout`. */
  readonly requestTimeout?: number;
}

/** The filters in the order of `DefaultBuildHandlerChain` (k8s.io/apiserver/pkg/server/config.go): the first is the outermost. */
export function filtersOf({
  clock,
  log,
  authenticator,
  authorizer,
  audit,
  limits,
  requestTimeout = defaultRequestTimeout,
}: ChainConfig): readonly Filter[] {
  return [
    withPanicRecovery(log),
    withRequestInfo(),
    withTimeout(clock, requestTimeout),
    withAuthentication(authenticator),
    withAudit(audit, clock),
    withImpersonation(authorizer),
    withMaxInFlight(limits),
    withAuthorization(authorizer),
  ];
}

/** Wraps the handler in all filters, so that each request passes through them in order. */
export function buildHandlerChain(config: ChainConfig, handler: RequestHandler): RoundTripper {
  const chain = filtersOf(config).reduceRight((next, filter) => filter(next), handler);
  return (request) => chain(request, { audit: {} });
}
