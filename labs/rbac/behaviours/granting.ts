import type {
  Authorizer,
  AuthorizerAttributes,
  PolicyRule,
  RoleRef,
  UserInfo,
} from "@reconcile/api";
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
      en: "An aggregationRule needs all verbs on all resources and on all URLs",
      zh: "写入 aggregationRule 需要对所有资源和所有 URL 拥有全部动词",
    },
    async (t) => {
      const resources = { verbs: ["*"], apiGroups: ["*"], resources: ["*"] };
      const urls = { verbs: ["*"], nonResourceURLs: ["*"] };
      const aggregated = {
        metadata: { name: "new" },
        aggregationRule: { clusterRoleSelectors: [{}] },
      };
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
              { user: alice, namespace: "", name: "" },
              aggregated,
              resolverOf(t, own),
              answers("NoOpinion"),
            ),
          ),
          {
            en: `alice has "${has}" through her group. She may not escalate, and writes a ClusterRole with an aggregationRule`,
            zh: `alice 通过所在的组拥有“${has}”。她没有 escalate 权限，要写入带 aggregationRule 的 ClusterRole`,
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
              { user, namespace, name: "" },
              { metadata: { name: "new" }, roleRef },
              resolverOf(t),
              answers("NoOpinion"),
            ),
          ),
          {
            en: `The group devs may get secrets in shop. So may the ClusterRole secrets and the Role secrets in bank; empty has no rules. ${JSON.stringify(user)} binds the ${roleRef.kind} ${roleRef.name} in "${namespace}"`,
            zh: `devs 组可以在 shop 中 get secrets。ClusterRole secrets 和 bank 中的 Role secrets 包含这项权限；empty 没有规则。${JSON.stringify(user)} 在 "${namespace}" 中绑定 ${roleRef.kind} ${roleRef.name}`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "bind.question",
    {
      en: "The authorizer is asked about the right role and namespace, and only Allow counts",
      zh: "向鉴权器询问正确的角色和命名空间，只有 Allow 才算允许",
    },
    async (t) => {
      const { mayWriteBinding, mayWriteRole } = t.student.escalation;
      const update = (namespace: string) => ({ user: alice, namespace, name: "new" });
      const metadata = { name: "new" };
      const bind = (namespace: string, roleRef: RoleRef) => (authorizer: Authorizer) =>
        mayWriteBinding(update(namespace), { metadata, roleRef }, resolverOf(t), authorizer);
      const write = (namespace: string) => (authorizer: Authorizer) =>
        mayWriteRole(update(namespace), { metadata, rules: secrets }, resolverOf(t), authorizer);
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
          [allowed, Object.fromEntries(Object.entries(asked).filter(([key]) => key in expected))],
          {
            en: `alice needs to ${what} in "${namespace}", and the authorizer allows it. The outcome, and the attributes that it received`,
            zh: `alice 需要在 "${namespace}" 中 ${what}，鉴权器允许了。结果，以及鉴权器收到的属性`,
          },
        ).toEqual(["done", expected]);
        const failing: Authorizer = {
          authorize: () => Promise.reject(new Error("the authorizer fails")),
        };
        t.expect(
          [await outcome(attempt(answers("Deny"))), await outcome(attempt(failing))].map(
            (one) => one === "done",
          ),
          {
            en: `alice needs to ${what} in "${namespace}". Does she succeed if the authorizer answers Deny, and if it throws?`,
            zh: `alice 需要在 "${namespace}" 中 ${what}。鉴权器返回 Deny 时，以及抛出异常时，她是否成功？`,
          },
        ).toEqual([false, false]);
      }
    },
  );
}
