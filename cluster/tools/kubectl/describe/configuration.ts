import type {
  KubernetesObject,
  LimitRange,
  PersistentVolumeClaim,
  Pod,
  ResourceQuota,
  Role,
  RoleBinding,
  Secret,
} from "@reconcile/api";
import { claimNameOf } from "@/cluster/kubernetes/storage/volumes";
import { joined } from "@/cluster/basics/printers/format";
import { base64Bytes } from "@/cluster/basics/serializer/base64";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import { ruleHeader, ruleRows } from "../auth";
import { describeAnyKind, listRelated, table, type Describers, type Fields } from "./fields";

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
  Namespace(namespace: KubernetesObject, call) {
    function describeAll<T extends KubernetesObject>(type: string, describe: (one: T) => Fields) {
      const all = listRelated<T>(call, `${type}/${namespace.metadata?.name}`);
      return all && Object.fromEntries(all.map((one) => [one.metadata?.name ?? "", describe(one)]));
    }
    return {
      ...describeAnyKind(namespace),
      "Resource Quotas": describeAll("resourcequotas", quota),
      "Resource Limits": describeAll("limitranges", limitRange),
    };
  },
  async PersistentVolumeClaim({ metadata, spec, status }: PersistentVolumeClaim, { api }) {
    const pods = await api.list<Pod>(`/api/v1/namespaces/${metadata?.namespace}/pods`);
    const users = pods.filter((pod) =>
      pod.spec?.volumes?.some((one) => claimNameOf(pod, one) === metadata?.name),
    );
    return {
      StorageClass: storageClassOf({ metadata, spec }),
      Status: metadata?.deletionTimestamp ? "Terminating" : status?.phase,
      Volume: spec?.volumeName,
      Finalizers: metadata?.finalizers,
      Requested: spec?.resources?.requests?.storage,
      Capacity: status?.capacity?.storage,
      "Access Modes": joined(spec?.accessModes),
      "Used By": users.map((pod) => pod.metadata?.name ?? ""),
    };
  },
  Role: role,
  ClusterRole: role,
  RoleBinding: binding,
  ClusterRoleBinding: binding,
};
