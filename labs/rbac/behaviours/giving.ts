import { deepCopy, type ClusterRole, type PolicyRule } from "@reconcile/api";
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
  const told = async (groups: string[], question: string, work: () => unknown) =>
    `${having(groups) && `${having(groups)}: `}${question}: ${await scene.attempt(`alice: ${question}`, work)}`;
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
            { user: who(groups), namespace, name },
            {
              metadata: { name: "new" },
              rules,
              ...(aggregated ? { aggregationRule: { clusterRoleSelectors: [{}] } } : {}),
            },
            ...tools(),
          ),
      ),
    bind: (namespace: string, roleRef: ReturnType<typeof role>, groups: string[] = []) =>
      told(
        groups,
        `create ${namespace === "" ? "ClusterRoleBinding" : `RoleBinding in ${namespace}`} to ${roleRef.kind} ${roleRef.name}`,
        () =>
          escalation.mayWriteBinding(
            { user: who(groups), namespace, name: "" },
            { metadata: { name: "new" }, subjects: [user("bob")], roleRef },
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
      en: "To write a role, you need every permission in it, in the same namespace",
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
          en: "alice may get pods everywhere, and do anything with Deployments in shop. She creates Roles in shop, with permissions she has and with secrets; a Role in bank with Deployments; and ClusterRoles with pods, and with Deployments",
          zh: "alice 处处可以 get Pod，在 shop 里对 Deployment 什么都能做。她依次写入：shop 里的 Role，权限她都有；shop 里的 Role，含 secrets；bank 里的 Role，含 Deployment；ClusterRole，含 Pod；ClusterRole，含 Deployment",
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
      en: "With escalate on the role, or as a member of system:masters, you may write anything into it",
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
          en: 'alice may not get secrets, and tries to write this permission into roles. When she updates the role "new", its name counts; a create has no name',
          zh: "alice 自己不能 get secrets，却要把它写进角色。update 针对名为 new 的角色询问 escalate；create 还没有名称可问",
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
      en: "To write a binding, you need every permission in its role; if there is no such role, the answer is NotFound",
      zh: "写入绑定时，必须拥有对应角色的全部权限；角色不存在则是 NotFound",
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
          en: "alice may get pods everywhere, and do anything with Deployments in shop. The role admin contains every permission, and the role ghost does not exist",
          zh: "alice 处处可以 get Pod，在 shop 里对 Deployment 什么都能做。角色 admin 拥有一切权限，角色 ghost 不存在",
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
      en: "With bind on a role, you may give it to others without having its permissions",
      zh: "有权 bind 某个角色（按种类和名称），自己没有其中的权限也能授予别人",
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
          en: "alice has few of the permissions in the ClusterRole admin, and binds it to bob",
          zh: "ClusterRole admin 的权限 alice 大多没有，她却要把它绑定给 bob",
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
      en: "To write an aggregationRule, you need all permissions, because it may collect any rule later",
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
          en: "A ClusterRole with an aggregationRule and no rules: written by alice, who has few permissions, and by alice with escalate on clusterroles. Then a ClusterRole without an aggregationRule",
          zh: "依次写入：带 aggregationRule、自己没有规则的 ClusterRole，写入者是权限很少的 alice；同一个 ClusterRole，写入者是对 clusterroles 有 escalate 的 alice；不带 aggregationRule 的 ClusterRole",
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
        t.student.aggregation.aggregatedRules(target, all),
      )
    ).map(ruleText);
  };

  lab.test(
    "aggregation.gathers",
    {
      en: "An aggregated role has the rules of all roles that its selectors match, and no others",
      zh: "聚合角色只包含选择器选中的所有角色的规则",
    },
    async (t) => {
      const all = [
        view,
        part("crontabs", toView, can("get", "crontabs")),
        part("pods", toView, can("get", "pods")),
        part("other", {}, can("delete", "pods")),
      ];
      t.expect(await ask(t, view, all), {
        en: "The rules of view, which selects the roles crontabs and pods, and had an old rule of its own",
        zh: "view 的规则：它选中了角色 crontabs 和 pods，自己原有一条过时的规则",
      }).toEqual(["get crontabs", "get pods"]);
      const plain = part("plain", {}, can("get", "nodes"));
      t.expect(await ask(t, plain, [...all, plain]), {
        en: "The rules of a role without an aggregationRule",
        zh: "没有 aggregationRule 的角色的规则",
      }).toEqual(["get nodes"]);
    },
  );

  lab.test(
    "aggregation.settled",
    {
      en: "Roles are sorted by name and each rule appears once, so that the result is always the same",
      zh: "按角色名排序，相同的规则只留一条，每次的结果才一致",
    },
    async (t) => {
      const all = [
        part("b", { ...toView, extra: "yes" }, can("get", "b"), can("get", "shared")),
        view,
        part("aa", { extra: "yes" }, can("get", "c")),
        part("a", toView, can("get", "shared"), can("get", "a")),
      ];
      t.expect(await ask(t, view, all), {
        en: "The rules of view. Its first selector matches a and b, its second aa and b; a and b have one rule in common. Selector by selector, sorted by name within each",
        zh: "view 的规则：第一个选择器选中 a 和 b，第二个选中 aa 和 b；a 和 b 有一条相同的规则。先按选择器的顺序，再在每个选择器内按名称排",
      }).toEqual(["get shared", "get a", "get b", "get c"]);
    },
  );

  lab.test(
    "aggregation.duplicates",
    {
      en: "Only rules that are equal in every field are duplicates, and the inputs stay as they are",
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
      const [target, all] = [deepCopy(view), roles()];
      t.expect(t.student.aggregation.aggregatedRules(target, all).map(ruleText), {
        en: "The rules of view. a and b have get pods three times, once with its fields in another order. nested is aggregated itself, empty has no rules, one role has no labels, and the list has a copy of view",
        zh: "view 的规则。a 和 b 里共有三条 get pods，其中一条的字段顺序不同。nested 本身也是聚合角色，empty 没有规则，有一个角色没有标签，列表里还有 view 的一个副本",
      }).toEqual([
        "get pods",
        "get pods (web)",
        "get pods.metrics",
        "get /healthz",
        "get /metrics",
        "get nested",
      ]);
      t.expect([target, all], {
        en: "The role and the list after aggregatedRules. They come from a cache, and must not change",
        zh: "调用 aggregatedRules 之后的角色和列表。它们来自缓存，不应改变",
      }).toEqual([view, roles()]);
      t.expect(t.student.aggregation.aggregatedRules({ ...view, aggregationRule: {} }, all), {
        en: "The rules of a role whose aggregationRule has no selectors, and which had a rule before",
        zh: "角色原先有一条规则，它的 aggregationRule 没有任何选择器。聚合后的规则",
      }).toEqual([]);
    },
  );
}
