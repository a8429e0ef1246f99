import { deepCopy, type ClusterRole, type PolicyRule } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { RBACObjects } from "../solution/resolver";
import { Scene, can, clusterRole, role, ruleText, user } from "./scene";
import type { Builder, Context } from "./student";

/** alice, who reads pods in the whole cluster and all of shop's Deployments, and whatever else `more` says. */
function alice(t: Context, more: readonly PolicyRule[] = []) {
  const scene = new Scene(t);
  const objects: Partial<RBACObjects> = {
    roles: [
      { metadata: { name: "deployer", namespace: "shop" }, rules: [can("*", "deployments.apps")] },
    ],
    clusterRoles: [
      { metadata: { name: "reader" }, rules: [can("get", "pods")] },
      { metadata: { name: "more" }, rules: [...more] },
      {
        metadata: { name: "admin" },
        rules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"] }],
      },
    ],
    clusterRoleBindings: ["reader", "more"].map((name) => ({
      metadata: { name },
      subjects: [user("alice")],
      roleRef: clusterRole(name),
    })),
    roleBindings: [
      {
        metadata: { name: "deployers", namespace: "shop" },
        subjects: [user("alice")],
        roleRef: role("deployer"),
      },
    ],
  };

  const watched = scene.objects(objects);
  const { escalation, resolver, authorizer } = t.student;

  const tools = () => {
    const rules = new resolver.RuleResolver(watched);
    return [rules, new authorizer.RBACAuthorizer(rules)] as const;
  };

  const who = (groups: string[]) => ({ username: "alice", groups });
  const having = (groups: string[]) =>
    [...more.map((rule) => `may ${ruleText(rule)}`), ...groups.map((one) => `in ${one}`)].join(
      ", ",
    );

  /** Tries it, and says what came of it: `create Role in shop with get pods: done`. */
  const told = async (groups: string[], question: string, work: () => unknown) => {
    const outcome = await scene.attempt(`alice: ${question}`, async () => {
      const result = await work();
      // Only an exception refuses the write, so a returned "Forbidden" must not look like one.
      const looksLikeRefusal =
        result === false || typeof result === "string" || result instanceof Error;
      return looksLikeRefusal ? `returned ${String(result)}` : "done";
    });
    return `${having(groups) && `${having(groups)}: `}${question}: ${outcome}`;
  };

  return {
    role: (
      namespace: string,
      rules: PolicyRule[],
      {
        groups = [],
        name = "",
        aggregated = false,
      }: { groups?: string[]; name?: string; aggregated?: boolean } = {},
    ) =>
      told(
        groups,
        `${name === "" ? "create" : "update"} ${namespace === "" ? "ClusterRole" : `Role in ${namespace}`} with ${[...rules.map(ruleText), ...(aggregated ? ["an aggregationRule"] : [])].join("; ") || "nothing"}`,
        () =>
          escalation.mayWriteRole(
            frozen({ user: who(groups), namespace, name }),
            frozen({
              metadata: { name: "new" },
              rules,
              ...(aggregated ? { aggregationRule: { clusterRoleSelectors: [{}] } } : {}),
            }),
            ...tools(),
          ),
      ),
    bind: (namespace: string, roleRef: ReturnType<typeof role>, groups: string[] = []) =>
      told(
        groups,
        `create ${namespace === "" ? "ClusterRoleBinding" : `RoleBinding in ${namespace}`} to ${roleRef.kind} ${roleRef.name}`,
        () =>
          escalation.mayWriteBinding(
            frozen({ user: who(groups), namespace, name: "" }),
            frozen({ metadata: { name: "new" }, subjects: [user("bob")], roleRef }),
            ...tools(),
          ),
      ),
  };
}

const of = (verbs: string, resource: string, ...names: string[]) =>
  can(verbs, `${resource}.rbac.authorization.k8s.io`, ...names);

export function grantTests(lab: Builder): void {
  lab.test(
    "escalate.own-rules",
    {
      en: "Writing a role requires holding all of its permissions in that namespace",
      zh: "写入角色时，必须在那个命名空间里拥有其中的全部权限",
    },
    async (t) => {
      const by = alice(t);
      t.expect(
        [
          await by.role("shop", [can("get", "pods"), can("update", "deployments.apps")]),
          await by.role("shop", [can("get", "pods"), can("get", "secrets")]),
          await by.role("bank", [can("update", "deployments.apps")]),
          await by.role("", [can("get", "pods")]),
          await by.role("", [can("update", "deployments.apps")]),
        ],
        {
          en: "alice can get pods in every namespace, and has full access to Deployments in shop. She should be able to create only roles whose permissions she already holds in that scope",
          zh: "alice 可以在所有命名空间 get Pod，并拥有 shop 里 Deployment 的全部权限。她创建的角色只能包含她在相应范围内已有的权限",
        },
      ).toEqual([
        "create Role in shop with get pods; update deployments.apps: done",
        "create Role in shop with get pods; get secrets: Forbidden",
        "create Role in bank with update deployments.apps: Forbidden",
        "create ClusterRole with get pods: done",
        "create ClusterRole with update deployments.apps: Forbidden",
      ]);
    },
  );

  lab.test(
    "escalate.verb",
    {
      en: "A user with the escalate permission on the role, or in system:masters, can write any rules",
      zh: "有权 escalate 该角色，或属于 system:masters，就可以写入任何规则",
    },
    async (t) => {
      const secrets = [can("get", "secrets")];
      const escalate = (resource: string, names = "") =>
        `may escalate ${resource}.rbac.authorization.k8s.io${names}`;
      t.expect(
        [
          await alice(t, [of("escalate", "roles")]).role("shop", secrets),
          await alice(t, [of("escalate", "roles")]).role("", secrets),
          await alice(t, [of("escalate", "clusterroles")]).role("", secrets),
          await alice(t, [of("escalate", "roles", "new")]).role("shop", secrets, { name: "new" }),
          await alice(t, [of("escalate", "roles", "new")]).role("shop", secrets),
          await alice(t).role("shop", secrets, { groups: ["system:masters"] }),
        ],
        {
          en: "alice cannot get secrets, but tries to put that permission in a role. This should work only if she has the escalate permission or is in system:masters. The escalate check uses the name in the request path, which is empty for a create",
          zh: "alice 自己不能 get secrets，却要把这项权限写进角色。只有拥有 escalate 权限或属于 system:masters 才应成功。检查 escalate 时使用请求路径中的名称，create 请求的名称为空",
        },
      ).toEqual([
        `${escalate("roles")}: create Role in shop with get secrets: done`,
        `${escalate("roles")}: create ClusterRole with get secrets: Forbidden`,
        `${escalate("clusterroles")}: create ClusterRole with get secrets: done`,
        `${escalate("roles", " (new)")}: update Role in shop with get secrets: done`,
        `${escalate("roles", " (new)")}: create Role in shop with get secrets: Forbidden`,
        "in system:masters: create Role in shop with get secrets: done",
      ]);
    },
  );

  lab.test(
    "bind.own-rules",
    {
      en: "Writing a binding requires holding all of its role's permissions, and a missing role causes a NotFound error",
      zh: "写入绑定时，必须拥有对应角色的全部权限；角色不存在则抛出 NotFound",
    },
    async (t) => {
      const by = alice(t);
      t.expect(
        [
          await by.bind("shop", role("deployer")),
          await by.bind("bank", clusterRole("reader")),
          await by.bind("", clusterRole("reader")),
          await by.bind("shop", clusterRole("admin")),
          await by.bind("shop", role("ghost")),
          await by.bind("shop", clusterRole("admin"), ["system:masters"]),
        ],
        {
          en: "alice can get pods in every namespace, and has full access to Deployments in shop. She should be able to bind only roles whose permissions she holds. The role admin has every permission, and the role ghost does not exist",
          zh: "alice 可以在所有命名空间 get Pod，并拥有 shop 里 Deployment 的全部权限。她只能绑定不超出自己权限的角色。角色 admin 拥有一切权限，角色 ghost 不存在",
        },
      ).toEqual([
        "create RoleBinding in shop to Role deployer: done",
        "create RoleBinding in bank to ClusterRole reader: done",
        "create ClusterRoleBinding to ClusterRole reader: done",
        "create RoleBinding in shop to ClusterRole admin: Forbidden",
        "create RoleBinding in shop to Role ghost: NotFound",
        "in system:masters: create RoleBinding in shop to ClusterRole admin: done",
      ]);
    },
  );

  lab.test(
    "bind.verb",
    {
      en: "A user with the bind permission on a role can grant it without holding its permissions",
      zh: "对角色有 bind 权限，即使自己没有该角色的权限，也能把它授予别人",
    },
    async (t) => {
      t.expect(
        [
          await alice(t, [of("bind", "clusterroles", "admin")]).bind("shop", clusterRole("admin")),
          await alice(t, [of("bind", "clusterroles", "view")]).bind("shop", clusterRole("admin")),
          await alice(t, [
            can("bind", "rolebindings.rbac.authorization.k8s.io,roles.rbac.authorization.k8s.io"),
          ]).bind("shop", clusterRole("admin")),
          await alice(t, [of("escalate", "clusterroles")]).bind("shop", clusterRole("admin")),
        ],
        {
          en: "alice lacks most permissions of the ClusterRole admin. She should be able to bind it to bob only if she has the bind permission on that role, or is a member of system:masters",
          zh: "alice 没有 ClusterRole admin 的大部分权限。只有对该角色有 bind 权限或属于 system:masters，她才能把它绑定给 bob",
        },
      ).toEqual(
        (
          [
            ["bind clusterroles.rbac.authorization.k8s.io (admin)", "done"],
            ["bind clusterroles.rbac.authorization.k8s.io (view)", "Forbidden"],
            [
              "bind rolebindings.rbac.authorization.k8s.io,roles.rbac.authorization.k8s.io",
              "Forbidden",
            ],
            ["escalate clusterroles.rbac.authorization.k8s.io", "Forbidden"],
          ] as const
        ).map(
          ([right, outcome]) =>
            `may ${right}: create RoleBinding in shop to ClusterRole admin: ${outcome}`,
        ),
      );
    },
  );

  lab.test(
    "escalate.aggregation-rule",
    {
      en: "Writing an aggregationRule requires every permission, because it can pull in any rule later",
      zh: "聚合角色将来可能包含任意规则：写入 aggregationRule 需要全部权限",
    },
    async (t) => {
      t.expect(
        [
          await alice(t).role("", [], { aggregated: true }),
          await alice(t, [of("escalate", "clusterroles")]).role("", [], { aggregated: true }),
          await alice(t).role("", []),
        ],
        {
          en: "alice has few permissions. She should be able to write a ClusterRole with an aggregationRule only if she has the escalate permission on clusterroles. An empty ClusterRole without an aggregationRule should be allowed",
          zh: "alice 的权限很少。只有对 clusterroles 有 escalate 权限，她才能写入带 aggregationRule 的 ClusterRole；不带 aggregationRule 的空角色则应允许写入",
        },
      ).toEqual([
        "create ClusterRole with an aggregationRule: Forbidden",
        "may escalate clusterroles.rbac.authorization.k8s.io: create ClusterRole with an aggregationRule: done",
        "create ClusterRole with nothing: done",
      ]);
    },
  );
}

export function aggregationTests(lab: Builder): void {
  const part = (
    name: string,
    labels: Record<string, string>,
    ...rules: PolicyRule[]
  ): ClusterRole => ({ metadata: { name, labels }, rules });
  const toView = { "rbac/aggregate-to-view": "true" };
  const view: ClusterRole = {
    metadata: { name: "view", labels: toView },
    aggregationRule: {
      clusterRoleSelectors: [{ matchLabels: toView }, { matchLabels: { extra: "yes" } }],
    },
    rules: [can("get", "stale")],
  };
  const ask = async (t: Context, target: ClusterRole, all: readonly ClusterRole[]) => {
    const scene = new Scene(t);
    scene.objects({ clusterRoles: all });
    return (
      await scene.ask(`rules of ${target.metadata?.name ?? ""}`, () =>
        t.student.aggregation.aggregatedRules(frozen(target), all),
      )
    ).map(ruleText);
  };

  lab.test(
    "aggregation.gathers",
    {
      en: "An aggregated role has exactly the rules of the roles that its selectors match",
      zh: "聚合角色只包含被选中角色的规则",
    },
    async (t) => {
      const all = [
        view,
        part("crontabs", toView, can("get", "crontabs")),
        part("pods", toView, can("get", "pods")),
        part("other", {}, can("delete", "pods")),
      ];
      t.expect(await ask(t, view, all), {
        en: "The role view selects the roles crontabs and pods. It should get their rules and lose its own old rule",
        zh: "角色 view 选中了 crontabs 和 pods 两个角色。它应得到这两个角色的规则，并丢弃自己原有的规则",
      }).toEqual(["get crontabs", "get pods"]);
      const plain = part("plain", {}, can("get", "nodes"));
      t.expect(await ask(t, plain, [...all, plain]), {
        en: "A role without an aggregationRule should keep its own rules",
        zh: "没有 aggregationRule 的角色应保留自己的规则",
      }).toEqual(["get nodes"]);
    },
  );

  lab.test(
    "aggregation.settled",
    {
      en: "Aggregated rules have a stable order and no duplicates",
      zh: "聚合后的规则顺序固定，且没有重复",
    },
    async (t) => {
      const all = [
        part("b", { ...toView, extra: "yes" }, can("get", "b"), can("get", "shared")),
        view,
        part("aa", { extra: "yes" }, can("get", "c")),
        part("a", toView, can("get", "shared"), can("get", "a")),
      ];
      t.expect(await ask(t, view, all), {
        en: "The first selector matches the roles a and b, and the second matches aa and b. Rules should be ordered by selector, then by role name. The rule that a and b share should appear once",
        zh: "第一个选择器选中角色 a 和 b，第二个选中 aa 和 b。规则应先按选择器、再按角色名排序；a 和 b 共有的规则只应出现一次",
      }).toEqual(["get shared", "get a", "get b", "get c"]);
    },
  );

  lab.test(
    "aggregation.duplicates",
    {
      en: "Rules are duplicates only if every field is equal, and the inputs are not modified",
      zh: "所有字段都相同的规则才算重复，输入保持不变",
    },
    (t) => {
      const { verbs, ...rest } = can("get", "pods");
      const roles = (): ClusterRole[] => [
        { ...view, metadata: { name: "nested", labels: toView }, rules: [can("get", "nested")] },
        part("b", toView, { ...rest, verbs }, can("get", "/healthz"), can("get", "/metrics")),
        { metadata: { name: "unlabeled" }, rules: [can("get", "secrets")] },
        { metadata: { name: "empty", labels: toView } },
        part(
          "a",
          toView,
          can("get", "pods"),
          can("get", "pods", "web"),
          can("get", "pods.metrics"),
          can("get", "pods"),
        ),
        deepCopy(view),
      ];
      const target = frozen(deepCopy(view));
      const all = roles();
      t.expect(t.student.aggregation.aggregatedRules(target, all).map(ruleText), {
        en: 'Only identical rules should be merged. The roles a and b contain "get pods" three times, once with its fields reordered. The list also has another aggregated role, a role with no rules, a role with no labels, and a copy of the role being aggregated',
        zh: "只有完全相同的规则才应合并。角色 a 和 b 里共有三条“get pods”，其中一条的字段顺序不同。列表里还有另一个聚合角色、一个没有规则的角色、一个没有标签的角色，以及待聚合角色自身的副本",
      }).toEqual([
        "get pods",
        "get pods (web)",
        "get pods.metrics",
        "get /healthz",
        "get /metrics",
        "get nested",
      ]);
      t.expect(
        { role: target, list: all },
        {
          en: "aggregatedRules should not modify the role or the list, because they come from a cache",
          zh: "aggregatedRules 不应修改传入的角色和列表，因为它们来自缓存",
        },
      ).toEqual({ role: view, list: roles() });
      t.expect(
        t.student.aggregation.aggregatedRules(frozen({ ...view, aggregationRule: {} }), all),
        {
          en: "An aggregationRule with no selectors should produce no rules, even if the role had one before",
          zh: "aggregationRule 没有选择器时，结果应为空，即使角色原来有规则",
        },
      ).toEqual([]);
    },
  );
}
