/** Why RBAC refused a request, or allowed it. It applies the reference's rules to the stored roles and bindings. */
import { labelSelectorAsSelector } from "@reconcile/api";
import type { AuthorizerAttributes, ClusterRole, Pod, RoleBinding } from "@reconcile/api";
import { requestInfoOf } from "@/labs/handler-chain/solution/request_info";
import { ruleAllows } from "@/labs/rbac/solution/rules";
import { appliesTo } from "@/labs/rbac/solution/subjects";
import type { ObjectSnapshot } from "../archive";
import type { Exchange, Request } from "@/cluster/live/causes/facts";
import type { Causes, ExplanationBuilder } from "../explanation-builder";
import { formatNames, say, joinSentences, formatValue } from "../words";
import { explainMissingObject } from "./missing";

const rbac = "rbac.authorization.k8s.io";

/** @param sender the pod that sent the request, if one did */
export function accessCauses(
  builder: ExplanationBuilder,
  {
    request,
    user: username = "",
    groups = "",
    status,
  }: Pick<Exchange, "user" | "groups" | "status"> & {
    readonly request: Pick<Request, "method" | "url" | "target">;
  },
  sender?: ObjectSnapshot<Pod>,
): Causes {
  const { resource: path, subresource } = request.target;
  // RBAC treats a Namespace as being inside itself.
  const namespace = path === "namespaces" ? request.target.name : request.target.namespace;
  const [resource = "", apiGroup = ""] = path.split("/").reverse();
  const { verb, name } = requestInfoOf({
    method: request.method,
    url: request.url ?? "",
    headers: {},
  });
  const attributes = {
    verb,
    resourceRequest: true,
    apiGroup,
    resource,
    subresource,
    name,
  } as AuthorizerAttributes;

  const [, accountNamespace, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(username) ?? [];
  const accountGroups = accountNamespace
    ? ["system:serviceaccounts", `system:serviceaccounts:${accountNamespace}`]
    : [];
  const user = {
    username,
    groups: [...(groups ? groups.split(", ") : accountGroups), "system:authenticated"],
  };

  const permission = `${verb} ${[resource, subresource].filter(Boolean).join("/")}`;
  const allGrants = [
    ...builder.list<RoleBinding>(`${rbac}/clusterrolebindings`),
    ...builder.list<RoleBinding>(`${rbac}/rolebindings`),
  ].map((binding) => {
    const { roleRef, subjects = [] } = binding.object;
    const wanted = {
      ...roleRef,
      resource: `${rbac}/${roleRef.kind.toLowerCase()}s`,
      namespace: roleRef.kind === "Role" ? binding.tracked.namespace : "",
    };
    const role = builder.get<ClusterRole>(wanted.resource, wanted.namespace, wanted.name);
    const subject = subjects.find((one) => appliesTo(one, user, binding.tracked.namespace));
    const allows = role?.object.rules?.some((rule) => ruleAllows(rule, attributes)) ?? false;
    return { binding, wanted, role, subject, allows, label: builder.label(binding.tracked) };
  });
  const grants = allGrants.filter(({ binding }) =>
    ["", namespace].includes(binding.tracked.namespace),
  );

  /** Returns a finding for each role from which an aggregated role gets the permission. */
  const explainAggregation = ({ object }: ObjectSnapshot<ClusterRole>) =>
    builder
      .list<ClusterRole>(`${rbac}/clusterroles`)
      .filter((one) =>
        object.aggregationRule?.clusterRoleSelectors?.some((selector) =>
          labelSelectorAsSelector(selector).matches(one.object.metadata?.labels ?? {}),
        ),
      )
      .filter((one) => one.object.rules?.some((rule) => ruleAllows(rule, attributes)))
      .map((one) => {
        const label = builder.label(one.tracked);
        const aggregateName = object.metadata?.name;
        const text = say(
          `clusterrole/${aggregateName} includes the rules of ${label}, because of that role's labels.`,
          `由于 ${label} 带有的标签，它的规则被聚合进了 clusterrole/${aggregateName}。`,
        );
        return builder.finding(text, {
          tracked: one.tracked,
          because: [builder.field(one, ".metadata.labels")],
          topic: "aggregation",
        });
      });

  if (status !== 403) {
    return grants
      .filter(({ subject, allows }) => subject && allows)
      .map(({ binding, role, subject, label }) => {
        const who = `${subject!.kind} ${subject!.name}`;
        const granted = builder.label(role!.tracked);
        const text = say(
          `${label} gives ${granted} to ${who}, and that role may ${permission}.`,
          `${label} 把 ${granted} 授予了 ${who}，而这个角色可以 ${permission}。`,
        );
        const rules = role!.object.aggregationRule
          ? explainAggregation(role!)
          : [builder.field(role!, ".rules")];
        return builder.finding(text, {
          tracked: binding.tracked,
          because: [builder.field(binding, ".subjects"), ...rules],
          topic: "rbac",
        });
      });
  }

  // The request was refused. These bindings come close: their subject has the user's name but does not
  // match, or their role is missing or lacks the rule.
  const nearMisses = grants.flatMap(({ binding, wanted, role, subject, allows, label }) => {
    const extras = { tracked: binding.tracked, topic: "rbac" } as const;
    const namesake = binding.object.subjects?.find((one) => one.name === (account ?? username));
    if (!subject && namesake) {
      const text = say(
        `${label} does not apply to this user. Its subject is ${formatValue(namesake)}.`,
        `${label} 不适用于这个用户，它的主体是 ${formatValue(namesake)}。`,
      );
      return builder.finding(text, { ...extras, because: [builder.field(binding, ".subjects")] });
    }
    if (
      !subject ||
      allows ||
      subject.name === "system:authenticated" ||
      binding.tracked.name.startsWith("system:")
    )
      return [];
    if (!role) return explainMissingObject(builder, wanted, builder.field(binding, ".roleRef"));
    const granted = builder.label(role.tracked);
    const text = say(
      `${label} binds the user to ${granted}, which has no rule to ${permission} in the API group "${apiGroup}".`,
      `${label} 把 ${granted} 授予了这个用户，但其中没有规则允许在 API 组“${apiGroup}”里 ${permission}。`,
    );
    return builder.finding(text, { ...extras, because: [builder.field(role, ".rules")] });
  });

  const scope = namespace
    ? say(`was in the namespace ${namespace}.`, `针对的是命名空间 ${namespace}。`)
    : say(
        "was at the cluster scope. A request for a resource that has no namespace, or for all namespaces, needs a ClusterRoleBinding.",
        "针对的是整个集群。访问不属于命名空间的资源，或者同时访问所有命名空间，都需要 ClusterRoleBinding。",
      );
  const inOtherNamespaces = allGrants
    .filter((one) => one.subject && one.allows && !grants.includes(one))
    .map(({ binding: { tracked }, label }) => {
      const text = say(
        `${label} applies only inside the namespace ${tracked.namespace}, and the request to ${permission} ${scope.en}`,
        `${label} 只在命名空间 ${tracked.namespace} 里生效，而这个 ${permission} 请求${scope.zh}`,
      );
      return builder.finding(text, {
        tracked,
        because: [builder.creation(tracked)],
        topic: "rbac",
      });
    });

  const noBinding = say(
    `No binding gives ${username} a role that may ${permission} here.`,
    `没有任何绑定授予 ${username} 在这里 ${permission} 的权限。`,
  );
  const found = [...inOtherNamespaces, ...nearMisses];
  if (found.length > 0) return found.slice(0, 5);

  const allowedAccounts = grants
    .filter(({ allows, binding }) => allows && !binding.tracked.name.startsWith("system:"))
    .flatMap(({ binding: { tracked, object } }) =>
      (object.subjects ?? []).filter(
        (one) =>
          one.kind === "ServiceAccount" &&
          (one.namespace ?? tracked.namespace) === accountNamespace,
      ),
    );
  const names = formatNames([...new Set(allowedAccounts.map((one) => one.name))]);
  const pod =
    sender?.object.spec?.serviceAccountName === "default" && builder.label(sender.tracked);

  const defaultAccountHint = say(
    `${pod} runs as the ServiceAccount default, because its \`serviceAccountName\` names no other. These ServiceAccounts of its namespace may ${permission}: ${names}.`,
    `${pod} 没有用 \`serviceAccountName\` 指定别的 ServiceAccount，所以使用的是 default。同一命名空间里可以 ${permission} 的 ServiceAccount 是：${names}。`,
  );
  const text =
    pod && names && account === "default"
      ? joinSentences(noBinding, defaultAccountHint)
      : noBinding;
  return [builder.finding(text, { topic: "rbac" })];
}
