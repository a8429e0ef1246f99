import type { Authorizer, AuthorizerResult } from "@reconcile/api";
import { Scene, asked, wants } from "./scene";
import type { Builder } from "./student";

export function unionTests(lab: Builder): void {
  lab.test(
    "union.authorizers",
    {
      en: "The first authorizer with an opinion decides, and later ones are not asked",
      zh: "多个授权器中，第一个有意见的说了算，后面的不再询问",
    },
    async (t) => {
      const scene = new Scene(t);
      const said: string[] = [];
      const one = (name: string, result: AuthorizerResult): Authorizer => ({
        authorize: async () => {
          said.push(name);
          return result;
        },
      });
      const node = one("node", { decision: "NoOpinion", reason: "no relationship found" });
      const rbac = one("rbac", { decision: "NoOpinion", reason: "RBAC: nothing" });
      const silent = one("silent", { decision: "NoOpinion" });
      const question = wants("get", "secrets key", { in: "shop" });
      const ask = async (...authorizers: Authorizer[]) => {
        said.length = 0;
        const { decision, reason = "" } = await scene.ask(asked(question), () =>
          new t.student.union_authorizer.UnionAuthorizer(...authorizers).authorize(question),
        );
        return [decision, reason, said.join(", ")];
      };
      t.expect(
        await ask(
          node,
          one("webhook", { decision: "Allow", reason: "on call" }),
          one("last", { decision: "Deny" }),
        ),
        {
          en: "NoOpinion, then Allow, then Deny: the decision, the reason, and which authorizers were asked",
          zh: "没有意见、允许、拒绝：决定、原因、询问过哪些授权器",
        },
      ).toEqual(["Allow", "on call", "node, webhook"]);
      t.expect(
        await ask(
          one("webhook", { decision: "Deny", reason: "frozen" }),
          one("last", { decision: "Allow" }),
        ),
        {
          en: "Deny, then Allow: the decision, the reason, and which authorizers were asked",
          zh: "拒绝、允许：决定、原因、询问过哪些授权器",
        },
      ).toEqual(["Deny", "frozen", "webhook"]);
      t.expect(await ask(node, silent, rbac), {
        en: "Only NoOpinion: the decision, the reasons (one per line), and which authorizers were asked",
        zh: "都没有意见：决定、原因（每行一个）、询问过哪些授权器",
      }).toEqual(["NoOpinion", "no relationship found\nRBAC: nothing", "node, silent, rbac"]);
      const union = new t.student.union_authorizer.UnionAuthorizer(node);
      await union.authorize(question);
      t.expect((await union.authorize(question)).reason, {
        en: "The reason for a second request to the same union. It must not remember the reasons for the first",
        zh: "同一个 union 处理第二个请求时的原因。它不应记住第一个请求的原因",
      }).toBe("no relationship found");
      t.expect(await ask(silent), {
        en: "Only NoOpinion without a reason: the decision, the reason, and which authorizers were asked",
        zh: "只有不带原因的 NoOpinion：决定、原因，以及询问了哪些鉴权器",
      }).toEqual(["NoOpinion", "", "silent"]);
    },
  );
}
