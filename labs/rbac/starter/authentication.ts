import type { Authenticator, UserInfo } from "@reconcile/api";
import {
  AnonymousAuthenticator,
  AuthenticatedGroupAdder,
  BearerTokenAuthenticator,
  CertificateAuthenticator,
} from "./authenticators";
import { UnionAuthenticator } from "./union_authenticator";

export interface AuthenticationConfig {
  /** Maps each token to its user. */
  readonly tokens: ReadonlyMap<string, UserInfo>;
  /** Whether a request without credentials is accepted as `system:anonymous`. */
  readonly anonymous: boolean;
}

/**
 * Stage 3. Combines all of the API server's authenticators. An invalid token is an error, and never
 * falls back to the anonymous user.
 */
export function newAuthenticator({ tokens, anonymous }: AuthenticationConfig): Authenticator {
  throw new Error("not written yet: newAuthenticator");
}
