import type { AuthenticationResult, Authenticator, HttpRequest, UserInfo } from "@reconcile/api";

/** Stage 3. Identifies the user by the client certificate (`peer`): the common name is the user, and the organizations are the groups. */
export class CertificateAuthenticator implements Authenticator {
  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    throw new Error("not written yet: CertificateAuthenticator");
  }
}

/**
 * Stage 3. Identifies the user by a bearer token. An unknown token is an error. Other kinds of
 * credentials are ignored.
 */
export class BearerTokenAuthenticator implements Authenticator {
  readonly #users: ReadonlyMap<string, UserInfo>;

  /** @param users maps each token to its user */
  constructor(users: ReadonlyMap<string, UserInfo>) {
    this.#users = users;
  }

  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    throw new Error("not written yet: BearerTokenAuthenticator");
  }
}

/** Stage 3. Accepts every request as the anonymous user, so it has to come last. */
export class AnonymousAuthenticator implements Authenticator {
  async authenticateRequest(): Promise<AuthenticationResult> {
    throw new Error("not written yet: AnonymousAuthenticator");
  }
}

/** Stage 3. Adds the group `system:authenticated` to authenticated users. */
export class AuthenticatedGroupAdder implements Authenticator {
  readonly #authenticator: Authenticator;

  constructor(authenticator: Authenticator) {
    this.#authenticator = authenticator;
  }

  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    throw new Error("not written yet: AuthenticatedGroupAdder");
  }
}
