import { newInternalError } from "@reconcile/api";
import type { Filter, Log } from "@reconcile/api";
import { errorResponse } from "./responses";

/**
 * Logs an exception and turns it into a 500 response, so that one request cannot crash the server
 * (server/filters/wrap.go).
 */
export function withPanicRecovery(log: Log): Filter {
  return (next) => async (request, context) => {
    try {
      return await next(request, context);
    } catch (error) {
      log.warn(`apiserver panic'd on ${request.method} ${request.url}`, { error: String(error) });
      return errorResponse(
        newInternalError("This request caused apiserver to panic. Look in the logs for details."),
      );
    }
  };
}
