import type {
  KubernetesObject,
  LimitRange,
  Namespace,
  ResourceQuota,
  Role,
  RoleBinding,
  Secret,
} from "@reconcile/api";
import { base64Bytes } from "@/cluster/basics/serializer/base64";
import { ruleHeader, ruleRows } from "../auth";
import { describeAsYaml } from "./any-kind";
import { detailedConditionsOf, listRelated, table, type Describers, type Fields } from "./fields";

const role = ({ rules }: Role) => ({ PolicyRule: table(ruleHeader, ruleRows(rules ?? [])) });

const binding = ({ roleRef, subjects = [] }: RoleBinding) => ({
  Role: { Kind: roleRef.kind, Name: roleRef.name },
  Subjects: table(
    ["Kind", "Name", "Namespace"],
    subjects.map(({ kind, name, namespace }) => [kind, name, namespace]),
  ),
});

const quota = ({ spec, status }: ResourceQuota) => ({
  Scopes: spec?.scopes?.join(", "),
  Quota: table(
    ["Resource", "Used", "Hard"],
    Object.entries(status?.hard ?? {}).map(([name, hard]) => [name, status?.used?.[name], hard]),
  ),
});

const limitRange = ({ spec }: LimitRange) => ({
  Limits: table(
    [
      "Type",
      "Resource",
      "Min",
      "Max",
      "Default Request",
      "Default Limit",
      "Max Limit/Request Ratio",
    ],
    (spec?.limits ?? []).flatMap((item) => {
      const lists = [
        item.min,
        item.max,
        item.defaultRequest,
        item.default,
        item.maxLimitRequestRatio,
      ];
      const names = new Set(lists.flatMap((list) => Object.keys(list ?? {})));
      return [...names].map((name) => [
        item.type,
        name,
        ...lists.map((list) => list?.[name] ?? "-"),
      ]);
    }),
  ),
});

export const configurationDescribers: Describers = {
  Secret: ({ type, data = {} }: Secret) => ({
    Type: type,
    Data: Object.fromEntries(
      Object.entries(data).map(([key, value]) => [key, `${base64Bytes(value)?.length} bytes`]),
    ),
  }),
  ResourceQuota: quota,
  LimitRange: limitRange,
  ConfigMap: describeAsYaml,
  async Namespace(namespace: Namespace, call) {
    async function describeAll<T extends KubernetesObject>(
      type: string,
      describe: (one: T) => Fields,
    ) {
      const all = await listRelated<T>(call, "", type, namespace.metadata?.name);
      return all && Object.fromEntries(all.map((one) => [one.metadata?.name ?? "", describe(one)]));
    }

    const state = { Status: namespace.status?.phase, Conditions: detailedConditionsOf(namespace) };
    return {
      ...(call.oldBehaviors.describeOmitsState ? describeAsYaml(namespace) : state),
      "Resource Quotas": await describeAll("resourcequotas", quota),
      "Resource Limits": await describeAll("limitranges", limitRange),
    };
  },
  Role: role,
  ClusterRole: role,
  RoleBinding: binding,
  ClusterRoleBinding: binding,
};
