import type { Authorizer, AuthorizerAttributes, AuthorizerResult } from "@reconcile/api";
import type { RuleResolver } from "./resolver";
import { ruleAllows } from "./rules";

/**
 * Stage 2. Returns Allow if one of the user's rules allows the request, and NoOpinion otherwise.
 */
export class RBACAuthorizer implements Authorizer {
  readonly #resolver: RuleResolver;

  constructor(resolver: RuleResolver) {
    this.#resolver = resolver;
  }

  async authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult> {
    throw new Error("not written yet: RBACAuthorizer.authorize");
  }
}
