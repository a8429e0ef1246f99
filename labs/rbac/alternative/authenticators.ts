import type { AuthenticationResult, Authenticator, HttpRequest, UserInfo } from "@reconcile/api";

export class CertificateAuthenticator implements Authenticator {
  async authenticateRequest({ peer }: HttpRequest): Promise<AuthenticationResult | undefined> {
    if (!peer?.commonName) return undefined;
    return { user: { username: peer.commonName, groups: [...peer.organizations] } };
  }
}

export class BearerTokenAuthenticator implements Authenticator {
  readonly #byToken: ReadonlyMap<string, UserInfo>;

  constructor(users: ReadonlyMap<string, UserInfo>) {
    this.#byToken = users;
  }

  async authenticateRequest({ headers }: HttpRequest): Promise<AuthenticationResult | undefined> {
    const token = /^\s*bearer (\S+)/i.exec(headers.authorization ?? "")?.[1];
    if (token === undefined) return undefined;
    const user = this.#byToken.get(token);
    if (user === undefined) throw new Error("invalid bearer token");
    return { user };
  }
}

export class AnonymousAuthenticator implements Authenticator {
  async authenticateRequest(): Promise<AuthenticationResult> {
    return { user: { username: "system:anonymous", groups: ["system:unauthenticated"] } };
  }
}

export class AuthenticatedGroupAdder implements Authenticator {
  readonly #inner: Authenticator;

  constructor(authenticator: Authenticator) {
    this.#inner = authenticator;
  }

  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    const result = await this.#inner.authenticateRequest(request);
    const groups = result?.user.groups ?? [];
    if (!result || groups.some((group) => /^system:(un)?authenticated$/.test(group))) return result;
    return { ...result, user: { ...result.user, groups: [...groups, "system:authenticated"] } };
  }
}
