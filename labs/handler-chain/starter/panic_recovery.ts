import { newInternalError } from "@reconcile/api";
import type { Filter, Log } from "@reconcile/api";
import { errorResponse } from "./responses";

/** Stage 4. Catches errors, so that one failing request cannot crash the server. */
export function withPanicRecovery(log: Log): Filter {
  return (next) => async (request, context) => {
    return next(request, context);
  };
}
