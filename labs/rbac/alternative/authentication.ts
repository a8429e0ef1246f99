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

export function newAuthenticator({ tokens, anonymous }: AuthenticationConfig): Authenticator {
  const credentials = new UnionAuthenticator(
    [new CertificateAuthenticator(), new BearerTokenAuthenticator(tokens)].map(
      (authenticator) => new AuthenticatedGroupAdder(authenticator),
    ),
  );
  const fallback = anonymous ? new AnonymousAuthenticator() : undefined;
  return {
    authenticateRequest: async (request) =>
      (await credentials.authenticateRequest(request)) ?? fallback?.authenticateRequest(),
  };
}
