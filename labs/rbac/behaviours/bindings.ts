import type { AuthorizerAttributes, AuthorizerResult } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { RBACObjects } from "../solution/resolver";
import { Scene, account, asked, can, clusterRole, group, role, user, wants } from "./scene";
import type { Builder, Context } from "./student";

/** An API server with these objects; `decide` asks it one thing. */
function server(t: Context, objects: Partial<RBACObjects>) {
  const scene = new Scene(t);
  const { resolver, authorizer } = t.student;
  const watched = scene.objects(objects);
  const rbac = new authorizer.RBACAuthorizer(new resolver.RuleResolver(watched));
  const decide = (question: AuthorizerAttributes): Promise<AuthorizerResult> =>
    scene.ask(asked(question), () => rbac.authorize(frozen(question)));
  return { scene, decide };
}

/** Decisions, each with its question: `Allow    alice: get pods in shop`. */
async function decisions(
  decide: (question: AuthorizerAttributes) => Promise<AuthorizerResult>,
  questions: readonly AuthorizerAttributes[],
): Promise<string[]> {
  const told: string[] = [];
  for (const question of questions)
    told.push(`${(await decide(question)).decision} ${asked(question)}`);
  return told;
}

const reader = { metadata: { name: "reader" }, rules: [can("get,list", "pods,nodes")] };

export function bindingTests(lab: Builder): void {
  lab.test(
    "subjects.kinds",
    {
      en: "A subject can be a user, a group or a service account",
      zh: "主体可以是用户、组或 ServiceAccount",
    },
    async (t) => {
      const scene = new Scene(t);
      const { appliesTo } = t.student.subjects;
      const alice = { username: "alice", groups: ["devs", "system:authenticated"] };
      const robot = {
        username: "system:serviceaccount:shop:robot",
        groups: ["system:serviceaccounts"],
      };
      const cases = [
        ["User alice, for alice", user("alice"), alice, "", true],
        ["User bob, for alice", user("bob"), alice, "", false],
        ["User devs, for alice of the group devs", user("devs"), alice, "", false],
        ["Group devs, for alice of the group devs", group("devs"), alice, "", true],
        ["Group alice, for alice", group("alice"), alice, "", false],
        [
          "ServiceAccount shop/robot, for system:serviceaccount:shop:robot",
          account("robot", "shop"),
          robot,
          "",
          true,
        ],
        [
          "ServiceAccount bank/robot, for system:serviceaccount:shop:robot",
          account("robot", "bank"),
          robot,
          "shop",
          false,
        ],
      ] as const;
      for (const [words, subject, who, namespace, expected] of cases) {
        const applies = await scene.ask(`appliesTo: ${words}`, () =>
          appliesTo(subject, frozen(who), namespace),
        );
        t.expect(applies, {
          en: `appliesTo returned the wrong result for this case: ${words}`,
          zh: `appliesTo 在这种情况下的结果不对：${words}`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "subjects.default-namespace",
    {
      en: "A service account subject defaults to the binding's namespace",
      zh: "ServiceAccount 主体的命名空间默认与绑定相同",
    },
    async (t) => {
      const scene = new Scene(t);
      const robot = frozen({ username: "system:serviceaccount:shop:robot" });
      const found: string[] = [];
      for (const namespace of ["shop", "bank", ""]) {
        const applies = await scene.ask(
          `appliesTo: ServiceAccount robot, of a binding in "${namespace}"`,
          () => t.student.subjects.appliesTo(account("robot"), robot, namespace),
        );
        found.push(`"${namespace}": ${String(applies)}`);
      }
      const nobody = await scene.ask(
        'appliesTo: ServiceAccount robot, for "system:serviceaccount::robot"',
        () =>
          t.student.subjects.appliesTo(
            account("robot"),
            { username: "system:serviceaccount::robot" },
            "",
          ),
      );
      t.expect(found, {
        en: "The subject ServiceAccount robot has no namespace. It should match the user system:serviceaccount:shop:robot only if the binding is in shop. Results for each binding namespace",
        zh: "主体 ServiceAccount robot 没写命名空间。只有绑定位于 shop 时，它才应匹配用户 system:serviceaccount:shop:robot。绑定位于各命名空间时的结果",
      }).toEqual(['"shop": true', '"bank": false', '"": false']);
      t.expect(nobody, {
        en: "If neither the subject nor the binding has a namespace, the subject should not match a user named system:serviceaccount::robot",
        zh: "主体和绑定都没有命名空间时，不应匹配名为 system:serviceaccount::robot 的用户",
      }).toBe(false);
    },
  );

  lab.test(
    "bindings.cluster-wide",
    {
      en: "A ClusterRoleBinding applies to every namespace, cluster-scoped resources and non-resource paths",
      zh: "ClusterRoleBinding 对所有命名空间、集群范围的资源和非资源路径都有效",
    },
    async (t) => {
      const { decide } = server(t, {
        clusterRoles: [
          {
            metadata: { name: "reader" },
            rules: [can("get,list", "pods,nodes"), can("get", "/metrics")],
          },
        ],
        clusterRoleBindings: [
          {
            metadata: { name: "readers" },
            subjects: [group("devs")],
            roleRef: clusterRole("reader"),
          },
        ],
      });
      const devs = { groups: ["devs"] };
      t.expect(
        await decisions(decide, [
          wants("get", "pods web", { in: "shop", ...devs }),
          wants("list", "pods", devs),
          wants("get", "nodes n1", devs),
          wants("get", "/metrics", devs),
          wants("delete", "pods web", { in: "shop", ...devs }),
          wants("get", "nodes n1"),
        ]),
        {
          en: "A ClusterRoleBinding lets the group devs read pods, nodes and /metrics. alice is in devs for the first five requests, and in no group for the last. A decision is wrong",
          zh: "ClusterRoleBinding 允许 devs 组读取 Pod、Node 和 /metrics。前五个请求中 alice 属于 devs，最后一个请求中她不属于任何组。授权结果与预期不符",
        },
      ).toEqual([
        "Allow alice: get pods web in shop",
        "Allow alice: list pods",
        "Allow alice: get nodes n1",
        "Allow alice: get /metrics",
        "NoOpinion alice: delete pods web in shop",
        "NoOpinion alice: get nodes n1",
      ]);
    },
  );

  lab.test(
    "bindings.namespaced",
    {
      en: "A RoleBinding applies only in its own namespace, even if it refers to a ClusterRole",
      zh: "RoleBinding 只在自己的命名空间里有效，即使引用的是 ClusterRole",
    },
    async (t) => {
      const { decide } = server(t, {
        clusterRoles: [reader],
        roleBindings: [
          {
            metadata: { name: "readers", namespace: "shop" },
            subjects: [user("alice")],
            roleRef: clusterRole("reader"),
          },
        ],
      });
      t.expect(
        await decisions(decide, [
          wants("get", "pods web", { in: "shop" }),
          wants("get", "pods web", { in: "bank" }),
        ]),
        {
          en: "A RoleBinding in the namespace shop gives alice the ClusterRole reader. It should grant access only in shop",
          zh: "命名空间 shop 里的 RoleBinding 把 ClusterRole reader 授予了 alice。这些权限只应在 shop 里有效",
        },
      ).toEqual(["Allow alice: get pods web in shop", "NoOpinion alice: get pods web in bank"]);
    },
  );

  lab.test(
    "bindings.own-role",
    {
      en: "A RoleBinding refers to a Role in its own namespace",
      zh: "Role 要在绑定所在的命名空间里找",
    },
    async (t) => {
      const { decide } = server(t, {
        roles: [
          { metadata: { name: "editor", namespace: "bank" }, rules: [can("*", "pods")] },
          { metadata: { name: "editor", namespace: "shop" }, rules: [can("update", "pods")] },
        ],
        clusterRoles: [{ metadata: { name: "editor" }, rules: [can("delete", "secrets")] }],
        roleBindings: [
          {
            metadata: { name: "editors", namespace: "shop" },
            subjects: [user("alice")],
            roleRef: role("editor"),
          },
        ],
      });
      t.expect(
        await decisions(decide, [
          wants("update", "pods web", { in: "shop" }),
          wants("delete", "pods web", { in: "shop" }),
          wants("delete", "secrets key", { in: "shop" }),
        ]),
        {
          en: "alice is bound to the Role editor in shop, which allows updating pods. A Role in bank and a ClusterRole have the same name, and should grant her nothing",
          zh: "alice 绑定了 shop 里的 Role editor，可以更新 Pod。bank 里的同名 Role 和同名的 ClusterRole 不应给她任何权限",
        },
      ).toEqual([
        "Allow alice: update pods web in shop",
        "NoOpinion alice: delete pods web in shop",
        "NoOpinion alice: delete secrets key in shop",
      ]);
    },
  );

  lab.test(
    "bindings.no-namespace",
    {
      en: "A RoleBinding does not grant access to nodes, cluster-wide lists or non-resource paths",
      zh: "RoleBinding 不能授予命名空间以外的权限：Node、跨命名空间的 list、非资源路径",
    },
    async (t) => {
      const { decide } = server(t, {
        clusterRoles: [
          {
            metadata: { name: "reader" },
            rules: [can("get,list", "pods,nodes"), can("get", "/metrics")],
          },
        ],
        roleBindings: [
          {
            metadata: { name: "readers", namespace: "shop" },
            subjects: [user("alice")],
            roleRef: clusterRole("reader"),
          },
        ],
      });
      t.expect(
        await decisions(decide, [
          wants("list", "pods", { in: "shop" }),
          wants("list", "pods"),
          wants("get", "nodes n1"),
          wants("get", "/metrics"),
        ]),
        {
          en: "A RoleBinding in shop refers to a ClusterRole that includes nodes and /metrics. It should allow only requests within shop",
          zh: "shop 里的 RoleBinding 引用了包含 Node 和 /metrics 权限的 ClusterRole。它只应允许 shop 里的请求",
        },
      ).toEqual([
        "Allow alice: list pods in shop",
        "NoOpinion alice: list pods",
        "NoOpinion alice: get nodes n1",
        "NoOpinion alice: get /metrics",
      ]);
    },
  );

  lab.test(
    "bindings.account",
    {
      en: "In a ClusterRoleBinding, a service account without a namespace matches no user",
      zh: "ClusterRoleBinding 中没写命名空间的 ServiceAccount 不匹配任何用户",
    },
    async (t) => {
      const { decide } = server(t, {
        clusterRoles: [reader],
        clusterRoleBindings: [
          {
            metadata: { name: "robots" },
            subjects: [account("robot")],
            roleRef: clusterRole("reader"),
          },
        ],
      });
      t.expect(
        await decisions(decide, [
          wants("get", "pods web", { in: "shop", as: "system:serviceaccount:shop:robot" }),
        ]),
        {
          en: "A ClusterRoleBinding's subject, ServiceAccount robot, has no namespace. It should not default to the request's namespace",
          zh: "ClusterRoleBinding 的主体是没写命名空间的 ServiceAccount robot，不能用请求的命名空间来补全",
        },
      ).toEqual(["NoOpinion system:serviceaccount:shop:robot: get pods web in shop"]);
    },
  );

  lab.test(
    "bindings.add-up",
    {
      en: "Permissions from all bindings are combined, and one matching rule is enough",
      zh: "所有绑定的权限叠加，有一条规则允许即可",
    },
    async (t) => {
      const { decide } = server(t, {
        roles: [
          {
            metadata: { name: "deployer", namespace: "shop" },
            rules: [can("get", "deployments.apps"), can("update", "deployments.apps")],
          },
        ],
        clusterRoles: [reader, { metadata: { name: "empty" } }],
        clusterRoleBindings: [
          { metadata: { name: "nobody" }, roleRef: clusterRole("reader") },
          { metadata: { name: "empty" }, subjects: [user("alice")], roleRef: clusterRole("empty") },
          {
            metadata: { name: "readers" },
            subjects: [user("bob"), user("alice")],
            roleRef: clusterRole("reader"),
          },
        ],
        roleBindings: [
          {
            metadata: { name: "deployers", namespace: "bank" },
            subjects: [user("alice")],
            roleRef: role("deployer"),
          },
          {
            metadata: { name: "deployers", namespace: "shop" },
            subjects: [user("alice")],
            roleRef: role("deployer"),
          },
        ],
      });
      t.expect(
        await decisions(decide, [
          wants("list", "pods", { in: "shop" }),
          wants("update", "deployments.apps web", { in: "shop" }),
          wants("create", "pods", { in: "shop" }),
        ]),
        {
          en: "alice is listed in two bindings (as the second subject in one), and should get the permissions of both. An empty role, a binding with no subjects and a binding in another namespace should not end the search",
          zh: "alice 是两个绑定的主体（在其中一个里排第二），应同时拥有两者的权限。遇到空角色、没有主体的绑定或其他命名空间的绑定时，不应停止查找",
        },
      ).toEqual([
        "Allow alice: list pods in shop",
        "Allow alice: update deployments.apps web in shop",
        "NoOpinion alice: create pods in shop",
      ]);
    },
  );

  lab.test(
    "bindings.reason",
    {
      en: "The reason names the binding, role and subject, and ClusterRoleBindings are checked first",
      zh: "原因里写明绑定、角色和主体，且先检查 ClusterRoleBinding",
    },
    async (t) => {
      const { decide } = server(t, {
        roles: [
          {
            metadata: { name: "deployer", namespace: "shop" },
            rules: [can("update", "deployments.apps"), can("get", "pods")],
          },
        ],
        clusterRoles: [reader],
        clusterRoleBindings: [
          {
            metadata: { name: "readers" },
            subjects: [group("devs")],
            roleRef: clusterRole("reader"),
          },
        ],
        roleBindings: [
          {
            metadata: { name: "deployers", namespace: "shop" },
            subjects: [account("robot"), user("alice")],
            roleRef: role("deployer"),
          },
        ],
      });
      const reasons: (string | undefined)[] = [];
      for (const question of [
        wants("get", "pods web", { in: "shop", groups: ["devs"] }),
        wants("update", "deployments.apps web", { in: "shop" }),
        wants("update", "deployments.apps web", {
          in: "shop",
          as: "system:serviceaccount:shop:robot",
        }),
        wants("delete", "pods web", { in: "shop" }),
      ])
        reasons.push((await decide(question)).reason ?? "");
      t.expect(reasons, {
        en: "Each reason should name the first binding that allows the request. The requests are, in order: alice gets a pod (two bindings allow this), alice updates a Deployment, the service account robot does the same, and alice deletes a pod (not allowed)",
        zh: "原因应写明第一个允许该请求的绑定。四个请求依次是：alice 读取 Pod（两个绑定都允许）、alice 更新 Deployment、ServiceAccount robot 更新 Deployment、alice 删除 Pod（不允许）",
      }).toEqual([
        'RBAC: allowed by ClusterRoleBinding "readers" of ClusterRole "reader" to Group "devs"',
        'RBAC: allowed by RoleBinding "deployers/shop" of Role "deployer" to User "alice"',
        'RBAC: allowed by RoleBinding "deployers/shop" of Role "deployer" to ServiceAccount "robot/shop"',
        "",
      ]);
    },
  );

  lab.test(
    "bindings.missing-role",
    {
      en: "A binding to a missing role grants nothing, and is reported only if the request is not allowed",
      zh: "绑定引用的角色不存在时，不授予任何权限；只有请求未获允许时才报告这个错误",
    },
    async (t) => {
      const { decide } = server(t, {
        clusterRoles: [reader],
        clusterRoleBindings: [
          {
            metadata: { name: "ghosts" },
            subjects: [user("alice")],
            roleRef: clusterRole("ghost"),
          },
          {
            metadata: { name: "readers" },
            subjects: [user("alice")],
            roleRef: clusterRole("reader"),
          },
        ],
        roleBindings: [
          {
            metadata: { name: "lost", namespace: "shop" },
            subjects: [user("alice")],
            roleRef: role("gone"),
          },
        ],
      });
      t.expect((await decide(wants("get", "pods web", { in: "shop" }))).decision, {
        en: "One binding refers to a missing role, but another allows the request, so it should be allowed",
        zh: "一个绑定引用的角色不存在，但另一个绑定允许该请求，所以应放行",
      }).toBe("Allow");
      const told = [
        await decide(wants("get", "secrets key")),
        await decide(wants("get", "secrets key", { in: "shop" })),
      ].map(({ decision, reason }) => `${decision}: ${reason ?? ""}`);
      t.expect(told, {
        en: "No rule allows these two requests, so the reason should list the missing roles: one at the cluster scope, and two in shop",
        zh: "没有规则允许这两个请求，原因里应列出不存在的角色：集群范围内有一个，shop 里有两个",
      }).toEqual([
        'NoOpinion: RBAC: clusterrole.rbac.authorization.k8s.io "ghost" not found',
        'NoOpinion: RBAC: [clusterrole.rbac.authorization.k8s.io "ghost" not found, role.rbac.authorization.k8s.io "gone" not found]',
      ]);
    },
  );
}
