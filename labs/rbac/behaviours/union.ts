import type { Authorizer, AuthorizerResult } from "@reconcile/api";
import { requireThis } from "@/labs/world/testing/given";
import { Scene, asked, wants } from "./scene";
import type { Builder } from "./student";

export function unionTests(lab: Builder): void {
  lab.test(
    "union.authorizers",
    {
      en: "The first Allow or Deny is final, and later authorizers are not called",
      zh: "以第一个 Allow 或 Deny 为准，不再询问后面的授权器",
    },
    async (t) => {
      const scene = new Scene(t);
      const said: string[] = [];
      const one = (name: string, result: AuthorizerResult): Authorizer =>
        requireThis(t, {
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
          en: "The authorizers return NoOpinion, Allow and Deny. The union should stop at Allow. Decision, reason and authorizers called",
          zh: "三个授权器依次返回 NoOpinion、Allow、Deny，应在 Allow 处停止。下面依次是授权结果、原因和询问过的授权器",
        },
      ).toEqual(["Allow", "on call", "node, webhook"]);

      t.expect(
        await ask(
          one("webhook", { decision: "Deny", reason: "frozen" }),
          one("last", { decision: "Allow" }),
        ),
        {
          en: "The authorizers return Deny and Allow. The union should stop at Deny. Decision, reason and authorizers called",
          zh: "两个授权器依次返回 Deny、Allow，应在 Deny 处停止。下面依次是授权结果、原因和询问过的授权器",
        },
      ).toEqual(["Deny", "frozen", "webhook"]);

      t.expect(await ask(node, silent, rbac), {
        en: "Every authorizer returns NoOpinion. The union should join their reasons, one per line. Decision, reason and authorizers called",
        zh: "所有授权器都返回 NoOpinion，应合并各自的原因，每行一个。下面依次是授权结果、原因和询问过的授权器",
      }).toEqual(["NoOpinion", "no relationship found\nRBAC: nothing", "node, silent, rbac"]);

      const union = new t.student.union_authorizer.UnionAuthorizer(node);
      await union.authorize(question);
      t.expect((await union.authorize(question)).reason, {
        en: "The reason for a second request should not include reasons from the first",
        zh: "第二个请求的原因里不应带有第一个请求的原因",
      }).toBe("no relationship found");
      t.expect(await ask(silent), {
        en: "The only authorizer returns NoOpinion with no reason, so the union should have no reason either. Decision, reason and authorizers called",
        zh: "唯一的授权器返回 NoOpinion 且没有原因，合并后也不应有原因。下面依次是授权结果、原因和询问过的授权器",
      }).toEqual(["NoOpinion", "", "silent"]);
    },
  );
}
