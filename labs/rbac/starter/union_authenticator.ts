import type { AuthenticationResult, Authenticator, HttpRequest } from "@reconcile/api";

/**
 * Stage 3. Asks several authenticators in order. If one rejects the
 * credentials, a later one may still accept them; if none does, the result is
 * an error with all the messages. With `failOnError`, the first rejection is
 * the result.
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
