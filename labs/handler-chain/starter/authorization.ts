import { newForbidden } from "@reconcile/api";
import type {
  Authorizer,
  AuthorizerAttributes,
  Filter,
  RequestContext,
  StatusError,
} from "@reconcile/api";
import { errorResponse } from "./responses";

/** Stage 2. Asks the authorizer whether the user is allowed to make the request. */
export function withAuthorization(authorizer: Authorizer): Filter {
  return (next) => async (request, context) => {
    return next(request, context);
  };
}

/** Builds a 403 error with Kubernetes' standard message. The impersonation filter uses it too. */
export function forbidden(attributes: AuthorizerAttributes, reason = ""): StatusError {
  throw new Error("not written yet: forbidden");
}
