import type { Filter } from "@reconcile/api";
import { requestInfoOf } from "./request_info";

/**
 * Parses the method and path once, and stores the result in `context.info` for the inner handlers.
 */
export function withRequestInfo(): Filter {
  return (next) => (request, context) => {
    context.info = requestInfoOf(request);
    return next(request, context);
  };
}
