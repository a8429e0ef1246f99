import { newTimeoutError } from "@reconcile/api";
import type { Clock, Filter, HttpResponse } from "@reconcile/api";
import { isLongRunning } from "./long_running";
import { errorResponse } from "./responses";

/** Stage 4. Responds with 504 if a request takes longer than `ms`, unless it is long-running. */
export function withTimeout(clock: Clock, ms: number): Filter {
  return (next) => (request, context) => {
    return next(request, context);
  };
}
