import type { Authorizer, AuthorizerAttributes, AuthorizerResult } from "@reconcile/api";
import type { RuleResolver } from "./resolver";
import { ruleAllows } from "./rules";

export class RBACAuthorizer implements Authorizer {
  readonly #rules: RuleResolver;

  constructor(resolver: RuleResolver) {
    this.#rules = resolver;
  }

  async authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult> {
    const errors: string[] = [];
    const grants = [...this.#rules.rulesFor(attributes.user, attributes.namespace, errors)];
    const grant = grants.find(({ rule }) => ruleAllows(rule, attributes));
    if (grant) return { decision: "Allow", reason: `RBAC: allowed by ${grant.reason}` };
    if (errors.length === 0) return { decision: "NoOpinion" };
    const text = errors.join(", ");
    return { decision: "NoOpinion", reason: `RBAC: ${errors.length > 1 ? `[${text}]` : text}` };
  }
}
