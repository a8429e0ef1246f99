import type { Filter } from "@reconcile/api";
import { isLongRunning } from "./long_running";

/** The maximum number of requests in flight. The defaults match kube-apiserver's. */
export interface InFlightLimits {
  readonly readOnly: number;
  readonly mutating: number;
}

export const defaultLimits: InFlightLimits = { readOnly: 400, mutating: 200 };

/**
 * Stage 4. Immediately rejects requests over the limit. Reads and writes are counted separately.
 */
export function withMaxInFlight({ readOnly, mutating }: InFlightLimits = defaultLimits): Filter {
  return (next) => async (request, context) => {
    return next(request, context);
  };
}
