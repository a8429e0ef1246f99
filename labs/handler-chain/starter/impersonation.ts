import { newInternalError } from "@reconcile/api";
import type {
  Authorizer,
  AuthorizerAttributes,
  Filter,
  HttpRequest,
  UserInfo,
} from "@reconcile/api";
import { forbidden } from "./authorization";
import { errorResponse } from "./responses";

/** Stage 3. Lets one user impersonate another, if the authorizer allows it. */
export function withImpersonation(authorizer: Authorizer): Filter {
  return (next) => async (request, context) => {
    return next(request, context);
  };
}

/**
 * Returns a service account's namespace and name, or undefined if the user is not a service
 * account.
 */
function serviceAccount(
  username: string,
): { readonly namespace: string; readonly name: string } | undefined {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(username) ?? [];
  return namespace === undefined || name === undefined ? undefined : { namespace, name };
}
