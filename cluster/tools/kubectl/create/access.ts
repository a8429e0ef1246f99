import type { PolicyRule, Subject } from "@reconcile/api";
import type { Commands, Invocation } from "../command";
import { duration } from "@/cluster/basics/duration";
import { rethrowWithPrefix } from "../errors";
import { printObject } from "../output";
import { generator, onlyName } from "./generator";

const apiGroup = "rbac.authorization.k8s.io";

/** One rule for each API group. */
async function rulesOf(call: Invocation): Promise<PolicyRule[]> {
  const verbs = call.list("verb");
  const resourceNames = call.flags("resource-name");
  const nonResourceURLs = call.list("non-resource-url");
  if (verbs.length === 0) throw new Error("at least one verb must be specified");
  if (!call.has("resource") && nonResourceURLs.length === 0)
    throw new Error("at least one resource must be specified");
  const byGroup = new Map<string, string[]>();
  for (const text of call.list("resource")) {
    const [type = "", ...subresource] = text.split("/");
    const { group, name } = type.startsWith("*")
      ? { group: type.slice(2), name: "*" }
      : await call.api.resource(type);
    byGroup.set(group, [...(byGroup.get(group) ?? []), [name, ...subresource].join("/")]);
  }
  const rules: PolicyRule[] = [...byGroup.keys()].sort().map((group) => ({
    apiGroups: [group],
    resources: byGroup.get(group),
    ...(resourceNames.length > 0 && { resourceNames: [...resourceNames] }),
    verbs,
  }));
  return nonResourceURLs.length > 0 ? [...rules, { nonResourceURLs, verbs }] : rules;
}

const roleCommand = (kind: string, flags = "") =>
  generator({
    apiVersion: `${apiGroup}/v1`,
    kind,
    usage: "--verb=get,list --resource=pods",
    flags: `verb= resource= resource-name= ${flags}`,
    fields: async (call) => ({ rules: await rulesOf(call) }),
  });

function serviceAccountSubject(text: string): Subject {
  const [, namespace, name] = /^([^:]+):([^:]+)$/.exec(text) ?? [];
  if (!name) throw new Error("serviceaccount must be <namespace>:<name>");
  return { kind: "ServiceAccount", namespace, name };
}

/** The subjects that `--user`, `--group` and `--serviceaccount` name. */
export const subjectsOf = ({ flags }: Invocation): Subject[] => [
  ...flags("user").map((name): Subject => ({ apiGroup, kind: "User", name })),
  ...flags("group").map((name): Subject => ({ apiGroup, kind: "Group", name })),
  ...flags("serviceaccount").map(serviceAccountSubject),
];

const bindingCommand = (kind: string, flags = "") =>
  generator({
    apiVersion: `${apiGroup}/v1`,
    kind,
    usage: "--clusterrole=NAME --user=NAME|--serviceaccount=NAMESPACE:NAME",
    flags: `${flags} clusterrole= user= group= serviceaccount=`,
    failure: `failed to create ${kind.toLowerCase()}: `,
    fields(call) {
      const { has, flag } = call;
      if (has("role") === has("clusterrole"))
        throw new Error("exactly one of clusterrole or role must be specified");
      return {
        roleRef: {
          apiGroup,
          kind: has("role") ? "Role" : "ClusterRole",
          name: flag("role") ?? flag("clusterrole"),
        },
        subjects: subjectsOf(call),
      };
    },
  });

async function createToken(call: Invocation): Promise<void> {
  const path = `/api/v1/namespaces/${call.namespace}/serviceaccounts/${encodeURIComponent(onlyName(call))}/token`;
  const spec = {
    audiences: call.flags("audience"),
    expirationSeconds: duration(call.flag("duration") ?? "0") / 1000 || undefined,
  };
  const body = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec };
  const answer = await call.api
    .json<typeof body & { status: { token: string } }>("POST", path, { body })
    .catch(rethrowWithPrefix("failed to create token: "));
  if (call.has("output")) printObject(call, answer);
  else call.write(answer.status.token);
}

export const accessCommands: Commands = {
  "create serviceaccount": generator({
    apiVersion: "v1",
    kind: "ServiceAccount",
    failure: "failed to create serviceaccount: ",
  }),
  "create token": {
    summary: { en: "Request a token for a ServiceAccount", zh: "为 ServiceAccount 申请令牌" },
    usage: "SERVICEACCOUNT [--duration=1h]",
    flags: "audience= duration= output|o=",
    run: createToken,
  },
  "create role": roleCommand("Role"),
  "create clusterrole": roleCommand("ClusterRole", "non-resource-url="),
  "create rolebinding": bindingCommand("RoleBinding", "role="),
  "create clusterrolebinding": bindingCommand("ClusterRoleBinding"),
};
