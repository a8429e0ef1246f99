import type { RoleBinding, RoleRef, Subject, UserInfo } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
      en: "Subject names must match exactly, and * is not a wildcard",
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
        t.expect(t.student.subjects.appliesTo(subject, frozen(who), namespace), {
          en: call,
          zh: call,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "bindings.rules-for",
    {
      en: "rulesFor returns every rule from every binding, with the first matching subject",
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
        [...resolver.rulesFor(frozen({ username: robot, groups: ["bots"] }), namespace)].map(
          ({ rule, reason }) => `${ruleText(rule)}: ${reason}`,
        );
      const everywhere = ["pods", "nodes"].map(
        (what) => `get ${what}: ClusterRoleBinding "all" of ClusterRole "view" to Group "bots"`,
      );
      t.expect(granted("bank"), {
        en: "rulesFor returned the wrong rules or reasons for the service account shop/robot in the namespace bank. It should skip a binding in the namespace bank-2, and another that refers to the Role view-all (only a ClusterRole has that name)",
        zh: "查询 ServiceAccount shop/robot 在 bank 中的规则时，rulesFor 返回的规则或原因不对。应跳过位于 bank-2 的绑定，以及引用 Role view-all 的绑定（只有 ClusterRole 叫这个名字）",
      }).toEqual([
        ...everywhere,
        'get services: RoleBinding "own/bank" of Role "view" to ServiceAccount "robot/shop"',
        `get secrets: RoleBinding "shared/bank" of ClusterRole "view-all" to User "${robot}"`,
      ]);
      t.expect(granted(""), {
        en: 'Called again with the namespace "", rulesFor should return only the cluster-wide rules',
        zh: '改用命名空间 "" 再查一次，rulesFor 只应返回集群范围的规则',
      }).toEqual(everywhere);
    },
  );

  lab.test(
    "bindings.no-error",
    {
      en: "Empty roles and other users' bindings do not produce errors",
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
        en: "alice's request in shop should report no error. Her ClusterRole is empty but exists. The ClusterRole ghost is missing, but each binding to it is either for bob or in the namespace bank",
        zh: "alice 在 shop 的请求不应报告错误。她的 ClusterRole 虽然没有规则，但确实存在；引用不存在的 ClusterRole ghost 的绑定，要么属于 bob，要么位于 bank",
      }).toBe("");
      t.expect(await reason("bank"), {
        en: "alice's RoleBinding in bank refers to the missing ClusterRole ghost, so her request there should report it",
        zh: "alice 在 bank 的 RoleBinding 引用了不存在的 ClusterRole ghost，她在那里的请求应报告这个错误",
      }).toBe('RBAC: clusterrole.rbac.authorization.k8s.io "ghost" not found');
    },
  );
}
