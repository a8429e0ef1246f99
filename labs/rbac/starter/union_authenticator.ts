import type { AuthenticationResult, Authenticator, HttpRequest } from "@reconcile/api";

/**
 * Stage 3. Tries several authenticators in order. If one rejects the credentials, a later one may
 * still accept them. If none accepts them, this authenticator rejects with all the error messages.
 * With `failOnError`, stops at the first rejection.
 */
export class UnionAuthenticator implements Authenticator {
  readonly #authenticators: readonly Authenticator[];
  readonly #failOnError: boolean;

  constructor(
    authenticators: readonly Authenticator[],
    { failOnError = false }: { readonly failOnError?: boolean } = {},
  ) {
    this.#authenticators = authenticators;
    this.#failOnError = failOnError;
  }

  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    throw new Error("not written yet: UnionAuthenticator.authenticateRequest");
  }
}
