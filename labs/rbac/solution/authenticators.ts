import type { AuthenticationResult, Authenticator, HttpRequest, UserInfo } from "@reconcile/api";

/**
 * Authenticates a request by its client certificate. The common name is the user name, and the
 * organizations are the groups (authentication/request/x509).
 */
export class CertificateAuthenticator implements Authenticator {
  async authenticateRequest({ peer }: HttpRequest): Promise<AuthenticationResult | undefined> {
    if (peer === undefined || peer.commonName === "") return undefined;
    return { user: { username: peer.commonName, groups: [...peer.organizations] } };
  }
}

/**
 * Authenticates a request by its bearer token (authentication/request/bearertoken). It throws for
 * an unknown token, and returns undefined if the request has no bearer token.
 */
export class BearerTokenAuthenticator implements Authenticator {
  readonly #users: ReadonlyMap<string, UserInfo>;

  /** @param users maps each token to its user */
  constructor(users: ReadonlyMap<string, UserInfo>) {
    this.#users = users;
  }

  async authenticateRequest({ headers }: HttpRequest): Promise<AuthenticationResult | undefined> {
    const [scheme = "", token = ""] = (headers.authorization ?? "").trim().split(" ");
    if (scheme.toLowerCase() !== "bearer" || token === "") return undefined;
    const user = this.#users.get(token);
    if (user === undefined) throw new Error("invalid bearer token");
    return { user };
  }
}

/**
 * Accepts every request as `system:anonymous`, so it must be the last authenticator
 * (authentication/request/anonymous).
 */
export class AnonymousAuthenticator implements Authenticator {
  async authenticateRequest(): Promise<AuthenticationResult> {
    return { user: { username: "system:anonymous", groups: ["system:unauthenticated"] } };
  }
}

/**
 * Adds the group `system:authenticated` to every authenticated user
 * (authentication/group/authenticated_group_adder.go).
 */
export class AuthenticatedGroupAdder implements Authenticator {
  readonly #authenticator: Authenticator;

  constructor(authenticator: Authenticator) {
    this.#authenticator = authenticator;
  }

  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    const result = await this.#authenticator.authenticateRequest(request);
    if (result === undefined) return undefined;
    const { groups = [] } = result.user;
    if (groups.includes("system:authenticated") || groups.includes("system:unauthenticated"))
      return result;
    return { ...result, user: { ...result.user, groups: [...groups, "system:authenticated"] } };
  }
}
