import { newUnauthorized } from "@reconcile/api";
import type { Authenticator, Filter } from "@reconcile/api";
import { errorResponse } from "./responses";

/**
 * Identifies the request's user (endpoints/filters/authentication.go). If authentication fails, the
 * response is 401. Otherwise the Authorization header is removed, so that no webhook or aggregated
 * server sees the credentials.
 */
export function withAuthentication(authenticator: Authenticator): Filter {
  return (next) => async (request, context) => {
    const result = await authenticator.authenticateRequest(request).catch(() => undefined);
    if (result === undefined) return errorResponse(newUnauthorized("Unauthorized"));
    context.user = result.user;
    const { authorization: _, ...headers } = request.headers;
    return next({ ...request, headers }, context);
  };
}
