import type { Filter, HttpResponse } from "@reconcile/api";
import { isLongRunning } from "./long_running";

/** How many requests may be in flight at once. The defaults are kube-apiserver's. */
export interface InFlightLimits {
  readonly readOnly: number;
  readonly mutating: number;
}

export const defaultLimits: InFlightLimits = { readOnly: 400, mutating: 200 };

/**
 * The response is plain text, as in kube-apiserver, so that an overloaded server spends no time on
 * encoding an object.
 */
const refusal: HttpResponse = {
  status: 429,
  headers: { "content-type": "text/plain; charset=utf-8", "retry-after": "1" },
  body: "Too many requests, please try again later.",
};

/**
 * Rejects requests over the limit immediately, and tells the client to retry in one second
 * (server/filters/maxinflight.go). Reads and writes have separate limits, so that neither can
 * starve the other.
 */
export function withMaxInFlight({ readOnly, mutating }: InFlightLimits = defaultLimits): Filter {
  let reads = 0;
  let writes = 0;
  return (next) => async (request, context) => {
    const { info, user } = context;
    if (info === undefined || isLongRunning(info)) return next(request, context);
    const reading = ["get", "list", "watch"].includes(info.verb);
    if (reading ? reads >= readOnly : writes >= mutating) {
      // Members of system:masters are served even when the server is at its limit.
      if (user?.groups?.includes("system:masters")) return next(request, context);
      return refusal;
    }
    if (reading) reads++;
    else writes++;
    try {
      return await next(request, context);
    } finally {
      if (reading) reads--;
      else writes--;
    }
  };
}
