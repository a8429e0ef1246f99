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

/** The dependencies and settings of a handler chain. */
export interface ChainConfig {
  readonly clock: Clock;
  readonly log: Log;
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly audit: AuditSink;
  readonly limits?: InFlightLimits;
  /** The timeout for requests that are not long-running, in ms. The default is 60 s. */
  readonly requestTimeout?: number;
}

/** Stage 5. Lists the filters in order, from outermost to innermost. */
export function buildHandlerChain(config: ChainConfig, handler: RequestHandler): RoundTripper {
  const { clock, log, authenticator, authorizer, audit, limits, requestTimeout = 60_000 } = config;
  const filters: Filter[] = [withRequestInfo()];
  const chain = filters.reduceRight((next, filter) => filter(next), handler);
  return (request) => chain(request, { audit: {} });
}
