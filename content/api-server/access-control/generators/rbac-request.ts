import type { AuthorizerAttributes, PolicyRule, Subject } from "@reconcile/api";
import { RBACAuthorizer } from "@/labs/rbac/solution/authorizer";
import { RuleResolver } from "@/labs/rbac/solution/resolver";
import { ruleAllows } from "@/labs/rbac/solution/rules";
import { appliesTo } from "@/labs/rbac/solution/subjects";
import { generator, shuffled, type DraftOption, type Random } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const namespaces = ["shop", "blog"];
const verbs = ["get", "list", "watch", "delete"];
const subjects: Subject[] = [
  { kind: "User", name: "alice" },
  { kind: "User", name: "bob" },
  { kind: "Group", name: "devs" },
];
const groupOf = (resource: string): string => (resource === "deployments" ? "apps" : "");

/** A ClusterRole with one rule, and its binding. Without a namespace, that is a ClusterRoleBinding. */
interface Grant {
  readonly role: string;
  readonly resource: string;
  readonly rule: PolicyRule;
  readonly subject: Subject;
  readonly namespace: string;
}

interface RequestOption extends DraftOption {
  readonly request: AuthorizerAttributes;
  /** The index of the part in which a refused request fails. */
  readonly obstacle?: number;
}

function drawGrants(random: Random): Grant[] {
  const resources = shuffled(random, ["pods", "secrets", "deployments", "nodes"]).slice(0, 2);
  return resources.map((resource, index) => {
    const granted = shuffled(random, verbs).slice(0, 2);
    const apiGroups = [random.int(0, 2) === 0 ? "" : groupOf(resource)];
    return {
      role: `role-${index + 1}`,
      resource,
      rule: { apiGroups, resources: [resource], verbs: verbs.filter((v) => granted.includes(v)) },
      subject: random.pick(subjects),
      namespace: random.pick(["", ...namespaces]),
    };
  });
}

function authorizerFor(grants: readonly Grant[]): RBACAuthorizer {
  const bindings = grants.map(({ role, subject, namespace }) => ({
    metadata: { name: role, namespace },
    subjects: [subject],
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole" as const, name: role },
  }));
  return new RBACAuthorizer(
    new RuleResolver({
      roles: [],
      clusterRoles: grants.map(({ role, rule }) => ({ metadata: { name: role }, rules: [rule] })),
      roleBindings: bindings.filter(({ metadata }) => metadata.namespace),
      clusterRoleBindings: bindings.filter(({ metadata }) => !metadata.namespace),
    }),
  );
}

function drawRequest(random: Random, resource: string, dev: string): AuthorizerAttributes {
  const username = random.pick(["alice", "bob"]);
  const verb = random.pick(verbs);
  const places = ["list", "watch"].includes(verb) ? ["", ...namespaces] : namespaces;
  return {
    user: { username, groups: username === dev ? ["devs"] : [] },
    verb,
    resourceRequest: true,
    namespace: resource === "nodes" ? "" : random.pick(places),
    apiGroup: groupOf(resource),
    apiVersion: "v1",
    resource,
    subresource: "",
    name: "",
    path: "",
  };
}

function describe({ user, verb, resource, namespace }: AuthorizerAttributes): Text {
  const what = `\`${verb} ${resource}\``;
  const who = user.username;
  if (resource === "nodes") return { en: `${who}: ${what}`, zh: `${who}：${what}` };
  return namespace
    ? { en: `${who}: ${what} in ${namespace}`, zh: `${who}：在 ${namespace} 中 ${what}` }
    : { en: `${who}: ${what} in all namespaces`, zh: `${who}：在所有命名空间中 ${what}` };
}

/** Asks the reference about the subject, the verb, the API group and the scope, each alone. A part that matches gives false. */
function obstacles(grant: Grant, request: AuthorizerAttributes): (Text | false)[] {
  const { role, rule, subject, namespace } = grant;
  const { user, verb, resource } = request;
  const scope = new RuleResolver({
    roles: [],
    clusterRoles: [{ metadata: { name: role }, rules: [rule] }],
    clusterRoleBindings: [],
    roleBindings: [
      {
        metadata: { namespace },
        subjects: [{ kind: "User", name: user.username ?? "" }],
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: role },
      },
    ],
  }).rulesFor(user, request.namespace);
  return [
    !appliesTo(subject, user, namespace) && {
      en: `${role} is bound to ${subject.name}, and not to ${user.username}.`,
      zh: `${role} 绑定给了 ${subject.name}，没有绑定给 ${user.username}。`,
    },
    !ruleAllows({ ...rule, apiGroups: ["*"] }, request) && {
      en: `${role} lacks the verb \`${verb}\`, and no verb implies another.`,
      zh: `${role} 里没有 \`${verb}\`，动词之间也不存在包含关系。`,
    },
    !ruleAllows({ ...rule, verbs: ["*"] }, request) && {
      en: `${role} names the core group \`""\`, but Deployments are in \`apps\`.`,
      zh: `${role} 写的是核心组 \`""\`，而 Deployment 属于 \`apps\` 组。`,
    },
    namespace !== "" &&
      [...scope].length === 0 &&
      (resource === "nodes"
        ? {
            en: `Nodes are in no namespace, so the RoleBinding of ${role} cannot grant them.`,
            zh: `节点不属于任何命名空间，${role} 的 RoleBinding 管不到它。`,
          }
        : {
            en: `${role} is a ClusterRole, but its RoleBinding grants it only in ${namespace}.`,
            zh: `${role} 虽然是 ClusterRole，但它的 RoleBinding 只在 ${namespace} 中生效。`,
          }),
  ];
}

function permission({ role, subject, namespace }: Grant, request: AuthorizerAttributes): Text {
  const { user, verb, resource } = request;
  const isGroup = subject.kind === "Group";
  return {
    en: `${role} allows \`${verb}\` on ${resource}. It is bound to ${user.username}${isGroup ? "'s group" : ""} ${namespace ? `in ${namespace}` : "in the whole cluster"}.`,
    zh: `${role} 允许对 ${resource} 执行 \`${verb}\`，并且${namespace ? `在 ${namespace} 中` : "在整个集群"}绑定给了 ${user.username}${isGroup ? " 所在的组" : ""}。`,
  };
}

/**
 * Chooses three refused requests that each fail in another part. With the key, two options then
 * name each resource, so that no majority points to the key.
 */
function chooseWrong(
  key: AuthorizerAttributes,
  refused: readonly RequestOption[],
): RequestOption[] {
  const chosen: RequestOption[] = [];
  for (const hasItsResource of [false, false, true]) {
    const found = refused.find(
      ({ request, obstacle }) =>
        (request.resource === key.resource) === hasItsResource &&
        chosen.every((other) => other.obstacle !== obstacle),
    );
    if (found) chosen.push(found);
  }
  return chosen;
}

export default generator({
  title: { en: "Which request RBAC allows", zh: "RBAC 允许哪个请求" },
  section: "objects",
  async draw(random) {
    const grants = drawGrants(random);
    const dev = random.pick(["alice", "bob"]);
    const authorizer = authorizerFor(grants);

    const allowed: RequestOption[] = [];
    // Each wrong option fails in exactly one part.
    const refused: RequestOption[] = [];
    for (let tries = 0; tries < 24; tries++) {
      const grant = random.pick(grants);
      const request = drawRequest(random, grant.resource, dev);
      const text = describe(request);
      const parts = obstacles(grant, request);
      const [reason, ...others] = parts.filter((part) => part !== false);
      if ((await authorizer.authorize(request)).decision === "Allow")
        allowed.push({ value: text.en, text, reason: permission(grant, request), request });
      else if (reason && others.length === 0)
        refused.push({ value: text.en, text, reason, request, obstacle: parts.indexOf(reason) });
    }

    const [right] = allowed;
    const wrong = right ? chooseWrong(right.request, refused) : [];
    if (!right || wrong.length < 3) return undefined;

    return {
      given: [
        {
          caption: { en: "ClusterRoles", zh: "ClusterRole" },
          columns: [{ en: "Role", zh: "角色" }, "apiGroups", "resources", "verbs"],
          rows: grants.map(({ role, resource, rule }) => [
            role,
            rule.apiGroups?.[0] || '`""`',
            resource,
            rule.verbs.join(", "),
          ]),
        },
        {
          caption: { en: "All bindings", zh: "全部绑定" },
          columns: [
            { en: "Role", zh: "角色" },
            { en: "Bound by", zh: "绑定方式" },
            { en: "To", zh: "绑定给" },
          ],
          rows: grants.map(({ role, namespace, subject }) => [
            role,
            namespace
              ? { en: `RoleBinding in ${namespace}`, zh: `${namespace} 中的 RoleBinding` }
              : "ClusterRoleBinding",
            subject.kind === "Group" ? { en: "group devs", zh: "devs 组" } : subject.name,
          ]),
        },
        ...(grants.some(({ subject }) => subject.kind === "Group")
          ? [{ en: `Only ${dev} is in the group devs.`, zh: `devs 组里只有 ${dev}。` }]
          : []),
      ],
      prompt: { en: "Which request does RBAC allow?", zh: "RBAC 会允许哪个请求？" },
      answer: right.value,
      options: [right, ...wrong],
    };
  },
});
