import type {
  Authorizer,
  AuthorizerAttributes,
  PolicyRule,
  RoleRef,
  UserInfo,
} from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { can, clusterRole, group, role, ruleText } from "./scene";
import type { Builder, Context } from "./student";

const alice: UserInfo = { username: "alice", groups: ["devs"] };
const secrets = [can("get", "secrets")];
const answers = (decision: "Allow" | "Deny" | "NoOpinion"): Authorizer => ({
  authorize: async () => ({ decision }),
});

/** The group devs has `everywhere` in the whole cluster, and the ClusterRole secrets in shop. The Role secrets is only in bank. */
function resolverOf(t: Context, everywhere: PolicyRule[] = []) {
  const subjects = [group("devs")];
  return new t.student.resolver.RuleResolver({
    roles: [{ metadata: { name: "secrets", namespace: "bank" }, rules: secrets }],
    clusterRoles: [
      { metadata: { name: "own" }, rules: everywhere },
      { metadata: { name: "secrets" }, rules: secrets },
      { metadata: { name: "empty" } },
    ],
    clusterRoleBindings: ["ghost", "own"].map((name) => ({
      metadata: { name },
      subjects,
      roleRef: clusterRole(name),
    })),
    roleBindings: [
      {
        metadata: { name: "secrets", namespace: "shop" },
        subjects,
        roleRef: clusterRole("secrets"),
      },
    ],
  });
}

/** "done", or the reason of the refusal. */
const outcome = (write: Promise<void>): Promise<string> =>
  write.then(
    () => "done",
    (error: { status?: { reason?: string } }) => error.status?.reason ?? String(error),
  );

export function grantingTests(lab: Builder): void {
  lab.test(
    "escalate.everything",
    {
      en: "An aggregationRule requires all verbs on all resources and all URLs",
      zh: "写入 aggregationRule 需要对所有资源和所有 URL 拥有全部动词",
    },
    async (t) => {
      const resources = { verbs: ["*"], apiGroups: ["*"], resources: ["*"] };
      const urls = { verbs: ["*"], nonResourceURLs: ["*"] };
      const aggregated = frozen({
        metadata: { name: "new" },
        aggregationRule: { clusterRoleSelectors: [{}] },
      });
      for (const [own, expected] of [
        [[resources, urls], "done"],
        [[resources], "Forbidden"],
        [[urls], "Forbidden"],
        [[{ ...resources, apiGroups: [""] }, urls], "Forbidden"],
        [[{ ...resources, verbs: ["get"] }, urls], "Forbidden"],
        [[resources, { ...urls, verbs: ["get"] }], "Forbidden"],
      ] satisfies [PolicyRule[], string][]) {
        const has = own.map(ruleText).join("; ");
        t.expect(
          await outcome(
            t.student.escalation.mayWriteRole(
              frozen({ user: alice, namespace: "", name: "" }),
              aggregated,
              resolverOf(t, own),
              answers("NoOpinion"),
            ),
          ),
          {
            en: `alice has "${has}" through her group, but not the escalate permission. She writes a ClusterRole with an aggregationRule, which requires access to all resources and all URLs`,
            zh: `alice 通过所在的组拥有“${has}”，但没有 escalate 权限。她要写入带 aggregationRule 的 ClusterRole，这需要对所有资源和所有 URL 的权限`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "bind.where",
    {
      en: "The role and the user's permissions are looked up in the binding's namespace",
      zh: "角色和用户的权限都在绑定所在的命名空间里查找",
    },
    async (t) => {
      const root = { username: "root", groups: ["devs", "system:masters"] };
      const cases: [UserInfo, namespace: string, RoleRef, expected: string][] = [
        [alice, "shop", clusterRole("secrets"), "done"],
        [alice, "bank", clusterRole("secrets"), "Forbidden"],
        [alice, "", clusterRole("secrets"), "Forbidden"],
        [alice, "bank", role("secrets"), "Forbidden"],
        [alice, "shop", role("secrets"), "NotFound"],
        [alice, "", clusterRole("empty"), "done"],
        [{ username: "system:masters" }, "shop", clusterRole("secrets"), "Forbidden"],
        [root, "", clusterRole("secrets"), "done"],
      ];
      for (const [user, namespace, roleRef, expected] of cases) {
        t.expect(
          await outcome(
            t.student.escalation.mayWriteBinding(
              frozen({ user, namespace, name: "" }),
              frozen({ metadata: { name: "new" }, roleRef }),
              resolverOf(t),
              answers("NoOpinion"),
            ),
          ),
          {
            en: `${JSON.stringify(user)} binds the ${roleRef.kind} ${roleRef.name} in the namespace "${namespace}", and the outcome is wrong. The group devs can get secrets in shop. The roles named secrets (a ClusterRole, and a Role in bank) grant get on secrets, and the role named empty has no rules`,
            zh: `${JSON.stringify(user)} 在命名空间 "${namespace}" 中绑定 ${roleRef.kind} ${roleRef.name}，结果与预期不符。devs 组可以在 shop 中 get secrets。名为 secrets 的 ClusterRole 和 bank 中的同名 Role 都包含这项权限；角色 empty 没有规则`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "bind.question",
    {
      en: "The escalate and bind checks use the right role and namespace, and require Allow",
      zh: "检查 escalate 和 bind 时使用正确的角色和命名空间，且只有 Allow 才算通过",
    },
    async (t) => {
      const { mayWriteBinding, mayWriteRole } = t.student.escalation;
      const update = (namespace: string) => ({ user: alice, namespace, name: "new" });
      const metadata = { name: "new" };
      const bind = (namespace: string, roleRef: RoleRef) => (authorizer: Authorizer) =>
        mayWriteBinding(
          frozen(update(namespace)),
          frozen({ metadata, roleRef }),
          resolverOf(t),
          authorizer,
        );
      const write = (namespace: string) => (authorizer: Authorizer) =>
        mayWriteRole(
          frozen(update(namespace)),
          frozen({ metadata, rules: secrets }),
          resolverOf(t),
          authorizer,
        );

      const cases: [
        verb: string,
        resource: string,
        namespace: string,
        name: string,
        (authorizer: Authorizer) => Promise<void>,
      ][] = [
        ["escalate", "roles", "bank", "new", write("bank")],
        ["escalate", "clusterroles", "", "new", write("")],
        ["bind", "roles", "bank", "secrets", bind("bank", role("secrets"))],
        ["bind", "clusterroles", "bank", "secrets", bind("bank", clusterRole("secrets"))],
        ["bind", "clusterroles", "", "secrets", bind("", clusterRole("secrets"))],
      ];

      for (const [verb, resource, namespace, name, attempt] of cases) {
        const what = `${verb} ${resource}/${name}`;
        let asked: Partial<AuthorizerAttributes> = {};
        const allowed = await outcome(
          attempt({
            authorize: async (attributes) => {
              asked = attributes;
              return { decision: "Allow" };
            },
          }),
        );

        const expected = {
          user: alice,
          verb,
          resourceRequest: true,
          apiGroup: "rbac.authorization.k8s.io",
          resource,
          subresource: "",
          namespace,
          name,
        };
        t.expect(
          {
            outcome: allowed,
            attributes: Object.fromEntries(
              Object.entries(asked).filter(([key]) => key in expected),
            ),
          },
          {
            en: `alice needs permission to ${what} in "${namespace}". The authorizer should be asked with these attributes, and its Allow should let her proceed`,
            zh: `alice 需要在 "${namespace}" 中 ${what} 的权限。授权器应收到正确的属性；它返回 Allow 后，写入应成功`,
          },
        ).toEqual({ outcome: "done", attributes: expected });

        const failing: Authorizer = {
          authorize: () => Promise.reject(new Error("the authorizer fails")),
        };
        expectEach(
          t,
          [await outcome(attempt(answers("Deny"))), await outcome(attempt(failing))].map(
            (one) => one === "done",
          ),
          {
            en: `alice needs permission to ${what} in "${namespace}". Her write should fail if the authorizer returns Deny or throws`,
            zh: `alice 需要在 "${namespace}" 中 ${what} 的权限。授权器返回 Deny 或抛出异常时，写入都应失败`,
          },
          [
            { en: "Whether it succeeded after Deny", zh: "返回 Deny 时写入是否成功" },
            { en: "Whether it succeeded after an exception", zh: "抛出异常时写入是否成功" },
          ],
        ).toEqual([false, false]);
      }
    },
  );
}
