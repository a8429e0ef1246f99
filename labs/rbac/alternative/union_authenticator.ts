import type { AuthenticationResult, Authenticator, HttpRequest } from "@reconcile/api";

export class UnionAuthenticator implements Authenticator {
  readonly #chain: readonly Authenticator[];
  readonly #strict: boolean;

  constructor(
    authenticators: readonly Authenticator[],
    { failOnError = false }: { readonly failOnError?: boolean } = {},
  ) {
    this.#chain = authenticators;
    this.#strict = failOnError;
  }

  async authenticateRequest(request: HttpRequest): Promise<AuthenticationResult | undefined> {
    const messages: string[] = [];
    const note = (error: unknown): undefined => {
      if (this.#strict) throw error;
      messages.push(error instanceof Error ? error.message : String(error));
    };
    for (const authenticator of this.#chain) {
      const result = await authenticator.authenticateRequest(request).catch(note);
      if (result) return result;
    }
    if (messages.length > 0) throw new Error(messages.join(", "));
    return undefined;
  }
}
