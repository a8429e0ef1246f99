import { newTimeoutError } from "@reconcile/api";
import type { Clock, Filter, HttpResponse } from "@reconcile/api";
import { isLongRunning } from "./long_running";
import { errorResponse } from "./responses";

/**
 * Responds with 504 if a request takes longer than `ms` (server/filters/timeout.go). Long-running
 * requests are exempt. The inner handler is not canceled, so the request may still take effect.
 */
export function withTimeout(clock: Clock, ms: number): Filter {
  return (next) => (request, context) => {
    if (context.info && isLongRunning(context.info)) return next(request, context);
    return new Promise<HttpResponse>((resolve, reject) => {
      const timer = clock.setTimer(ms, () =>
        resolve(
          errorResponse(newTimeoutError("request did not complete within the allotted timeout", 0)),
        ),
      );
      next(request, context)
        .then(resolve, reject)
        .finally(() => timer.stop());
    });
  };
}
