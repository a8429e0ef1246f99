import type { Authorizer, AuthorizerAttributes, AuthorizerResult } from "@reconcile/api";

export class UnionAuthorizer implements Authorizer {
  readonly #chain: readonly Authorizer[];

  constructor(...authorizers: readonly Authorizer[]) {
    this.#chain = authorizers;
  }

  authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult> {
    const ask = async (at: number, reasons: readonly string[]): Promise<AuthorizerResult> => {
      const answer = await this.#chain[at]?.authorize(attributes);
      if (answer === undefined) return { decision: "NoOpinion", reason: reasons.join("\n") };
      if (answer.decision !== "NoOpinion") return answer;
      return ask(at + 1, answer.reason ? [...reasons, answer.reason] : reasons);
    };
    return ask(0, []);
  }
}
