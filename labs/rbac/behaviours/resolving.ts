import type { RoleBinding, RoleRef, Subject, UserInfo } from "@reconcile/api";
import { account, can, clusterRole, group, role, ruleText, user, wants } from "./scene";
import type { Builder } from "./student";

const robot = "system:serviceaccount:shop:robot";

const binding = (
  name: string,
  namespace: string | undefined,
  roleRef: RoleRef,
  ...subjects: Subject[]
): RoleBinding => ({ metadata: { name, ...(namespace && { namespace }) }, roleRef, subjects });

export function resolvingTests(lab: Builder): void {
  lab.test(
    "subjects.exact",
    {
      en: "Names of subjects are compared exactly, and a star is no wildcard",
      zh: "主体的名字必须完全一致，星号不是通配符",
    },
    (t) => {
      const cases: [Subject, UserInfo, namespace: string, expected: boolean][] = [
        [user("*"), { username: "alice" }, "", false],
        [user("Alice"), { username: "alice" }, "", false],
        [user("ali"), { username: "alice" }, "", false],
        [user(robot), { username: robot }, "", true],
        [group("devs"), { username: "alice" }, "", false],
        [group("*"), { username: "alice", groups: ["devs"] }, "", false],
        [group("devs"), { username: "alice", groups: ["dev", "devs-2"] }, "", false],
        [group("devs"), { username: "alice", groups: ["ops", "devs"] }, "", true],
        [account("robot", "shop"), { username: `${robot}-2` }, "", false],
        [account("robot", "shop"), { username: "robot" }, "shop", false],
        [account("robot", "shop"), { username: robot }, "bank", true],
        [account("robot", ""), { username: robot }, "shop", true],
      ];
      for (const [subject, who, namespace, expected] of cases) {
        const call = `appliesTo(${JSON.stringify({ ...subject, apiGroup: undefined })}, ${JSON.stringify(who)}, "${namespace}")`;
        t.expect(t.student.subjects.appliesTo(subject, who, namespace), {
          en: call,
          zh: call,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "bindings.rules-for",
    {
      en: "rulesFor returns every rule of every binding, each with the first subject that matches",
      zh: "rulesFor 返回每个绑定的每条规则，并附上第一个匹配的主体",
    },
    (t) => {
      const resolver = new t.student.resolver.RuleResolver({
        clusterRoles: [
          { metadata: { name: "view-all" }, rules: [can("get", "secrets")] },
          { metadata: { name: "view" }, rules: [can("get", "pods"), can("get", "nodes")] },
        ],
        roles: [
          { metadata: { name: "other", namespace: "bank" }, rules: [can("get", "secrets")] },
          { metadata: { name: "view", namespace: "bank" }, rules: [can("get", "services")] },
        ],
        clusterRoleBindings: [
          binding("all", undefined, clusterRole("view"), user("bob"), group("bots"), user(robot)),
        ],
        roleBindings: [
          binding("longer", "bank-2", clusterRole("view-all"), user(robot)),
          binding("lost", "bank", role("view-all"), user(robot)),
          binding("own", "bank", role("view"), account("robot", "shop")),
          binding("shared", "bank", clusterRole("view-all"), user(robot)),
        ],
      });
      const granted = (namespace: string) =>
        [...resolver.rulesFor({ username: robot, groups: ["bots"] }, namespace)].map(
          ({ rule, reason }) => `${ruleText(rule)}: ${reason}`,
        );
      const everywhere = ["pods", "nodes"].map(
        (what) => `get ${what}: ClusterRoleBinding "all" of ClusterRole "view" to Group "bots"`,
      );
      t.expect(granted("bank"), {
        en: "The rules and reasons in bank for the service account shop/robot. One binding is in bank-2, and one refers to a Role view-all, which exists only as a ClusterRole",
        zh: "ServiceAccount shop/robot 在 bank 中的规则和原因。有一个绑定位于 bank-2；还有一个引用 Role view-all，但这个名字只有 ClusterRole",
      }).toEqual([
        ...everywhere,
        'get services: RoleBinding "own/bank" of Role "view" to ServiceAccount "robot/shop"',
        `get secrets: RoleBinding "shared/bank" of ClusterRole "view-all" to User "${robot}"`,
      ]);
      t.expect(granted(""), {
        en: 'The same resolver and user, asked again with the namespace ""',
        zh: '同一个 resolver 和用户，改用命名空间 "" 再查一次',
      }).toEqual(everywhere);
    },
  );

  lab.test(
    "bindings.no-error",
    {
      en: "Neither a role without rules nor somebody else's binding is an error",
      zh: "没有规则的角色和别人的绑定都不算错误",
    },
    async (t) => {
      const resolver = new t.student.resolver.RuleResolver({
        clusterRoles: [{ metadata: { name: "empty" } }],
        roles: [],
        clusterRoleBindings: [
          binding("empty", undefined, clusterRole("empty"), user("alice")),
          binding("bobs", undefined, clusterRole("ghost"), user("bob")),
        ],
        roleBindings: [binding("elsewhere", "bank", clusterRole("ghost"), user("alice"))],
      });
      const reason = async (namespace: string) =>
        (
          await new t.student.authorizer.RBACAuthorizer(resolver).authorize(
            wants("get", "pods web", { in: namespace }),
          )
        ).reason ?? "";
      t.expect(await reason("shop"), {
        en: "alice has a ClusterRole without rules. A binding for bob, and one for alice in bank, refer to the missing ClusterRole ghost. The reason for her request in shop",
        zh: "alice 有一个没有规则的 ClusterRole。bob 的一个绑定和 alice 在 bank 的一个绑定都引用不存在的 ClusterRole ghost。她在 shop 的请求得到的原因",
      }).toBe("");
      t.expect(await reason("bank"), {
        en: "The reason for her request in bank, where a RoleBinding refers to that ClusterRole",
        zh: "她在 bank 的请求得到的原因，那里有一个 RoleBinding 引用该 ClusterRole",
      }).toBe('RBAC: clusterrole.rbac.authorization.k8s.io "ghost" not found');
    },
  );
}
