import type {
  FlowSchema,
  FlowSchemaSubject,
  NonResourcePolicyRule,
  RequestInfo,
  ResourcePolicyRule,
  UserInfo,
} from "@reconcile/api";

/** Whether a schema's rules describe this request (util/flowcontrol/rule.go). */
export function matchesFlowSchema(
  { spec }: FlowSchema,
  info: RequestInfo,
  user: UserInfo,
): boolean {
  return (spec?.rules ?? []).some(
    ({ subjects, resourceRules = [], nonResourceRules = [] }) =>
      subjects.some((subject) => isSubject(subject, user)) &&
      (info.isResourceRequest
        ? resourceRules.some((rule) => matchesResource(rule, info))
        : nonResourceRules.some((rule) => matchesPath(rule, info))),
  );
}

/**
 * Returns the matching FlowSchema with the lowest `matchingPrecedence`. A tie goes to the first by
 * name.
 */
export function classify(
  schemas: readonly FlowSchema[],
  info: RequestInfo,
  user: UserInfo,
): FlowSchema | undefined {
  return schemas
    .filter((schema) => matchesFlowSchema(schema, info, user))
    .sort(byPrecedence)
    .at(0);
}

/**
 * Returns the user name or namespace that separates this request's flow from the schema's other
 * flows (computeFlowDistinguisher).
 */
export function flowDistinguisher({ spec }: FlowSchema, info: RequestInfo, user: UserInfo): string {
  const method = spec?.distinguisherMethod?.type;
  if (method === "ByUser") return user.username ?? "";
  return method === "ByNamespace" ? info.namespace : "";
}

function byPrecedence(a: FlowSchema, b: FlowSchema): number {
  const difference = precedenceOf(a) - precedenceOf(b);
  if (difference !== 0) return difference;
  return (a.metadata?.name ?? "") < (b.metadata?.name ?? "") ? -1 : 1;
}

function precedenceOf({ spec }: FlowSchema): number {
  return spec?.matchingPrecedence ?? 1000;
}

function isSubject(subject: FlowSchemaSubject, { username = "", groups = [] }: UserInfo): boolean {
  switch (subject.kind) {
    case "User":
      return subject.user !== undefined && ["*", username].includes(subject.user.name);
    case "Group":
      return subject.group !== undefined && ["*", ...groups].includes(subject.group.name);
    case "ServiceAccount": {
      if (subject.serviceAccount === undefined) return false;
      const { namespace, name } = subject.serviceAccount;
      const account = `system:serviceaccount:${namespace}:`;
      return name === "*" ? username.startsWith(account) : username === account + name;
    }
    default:
      return false;
  }
}

function matchesResource(rule: ResourcePolicyRule, info: RequestInfo): boolean {
  const resource = info.subresource === "" ? info.resource : `${info.resource}/${info.subresource}`;
  return (
    includes(rule.verbs, info.verb) &&
    includes(rule.resources, resource) &&
    includes(rule.apiGroups, info.apiGroup) &&
    (info.namespace === ""
      ? rule.clusterScope === true
      : includes(rule.namespaces ?? [], info.namespace))
  );
}

function matchesPath({ verbs, nonResourceURLs }: NonResourcePolicyRule, info: RequestInfo) {
  return (
    includes(verbs, info.verb) &&
    nonResourceURLs.some(
      (url) =>
        url === "*" ||
        url === info.path ||
        info.path.startsWith(`${url.replace(/\*$/, "").replace(/\/$/, "")}/`),
    )
  );
}

/** `["*"]` stands for every value. */
function includes(list: readonly string[], value: string): boolean {
  return list.includes(value) || (list.length === 1 && list[0] === "*");
}
