import type { Authorizer, AuthorizerAttributes, AuthorizerResult } from "@reconcile/api";

/**
 * Stage 2. Calls several authorizers in order, and returns the first Allow or Deny. If all return
 * NoOpinion, the result contains all their reasons, one per line.
 */
export class UnionAuthorizer implements Authorizer {
  readonly #authorizers: readonly Authorizer[];

  constructor(...authorizers: readonly Authorizer[]) {
    this.#authorizers = authorizers;
  }

  async authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult> {
    throw new Error("not written yet: UnionAuthorizer.authorize");
  }
}
