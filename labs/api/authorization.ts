// Who is asking, and may they: k8s.io/apiserver/pkg/authentication and pkg/authorization as interfaces.
import type { HttpRequest } from "./http";
import type { UserInfo } from "./kubernetes/authentication";

/** Finds out who sent a request (authenticator.Request). */
export interface Authenticator {
  /**
   * Resolves to undefined if the request has no credentials that this authenticator handles.
   * Rejects if the credentials are invalid.
   */
  authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined>;
}

export interface AuthenticationResult {
  readonly user: UserInfo;
}

/** The action to authorize (authorizer.Attributes). */
export interface AuthorizerAttributes {
  readonly user: UserInfo;
  /**
   * `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection` and so on.
   * For a non-resource path, the HTTP method in lowercase.
   */
  readonly verb: string;
  /** Whether the request is for a resource. If not, it is identified by `path`. */
  readonly resourceRequest: boolean;
  readonly namespace: string;
  /** `""` is the core group. */
  readonly apiGroup: string;
  readonly apiVersion: string;
  readonly resource: string;
  readonly subresource: string;
  /** `""` if the request is not for a single object. */
  readonly name: string;
  readonly path: string;
}

/** `NoOpinion` defers to the next authorizer. If none has an opinion, the request is denied. */
export type AuthorizerDecision = "Allow" | "Deny" | "NoOpinion";

export interface AuthorizerResult {
  readonly decision: AuthorizerDecision;
  readonly reason?: string;
}

export interface Authorizer {
  authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult>;
}
