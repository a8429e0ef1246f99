import { newQuantity, parseResourceList, podLimits, podRequests } from "@reconcile/api";
import type {
  GroupResource,
  KubernetesObject,
  PersistentVolumeClaim,
  Pod,
  Quantities,
  Service,
} from "@reconcile/api";
import { hasEnded } from "@/cluster/basics/objects/pod-state";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import type { ResourceQuota, ScopeRequirement } from "../registry/core/resource-quota";

// What objects cost in a ResourceQuota (pkg/quota/v1/evaluator/core).

const count = (amount: number) => newQuantity(amount, "DecimalSI");

/** The resources that a quota may count without the prefix `count/`. */
const countedByName = [
  "configmaps",
  "persistentvolumeclaims",
  "pods",
  "replicationcontrollers",
  "resourcequotas",
  "secrets",
  "services",
];

/** `pods`, `deployments.apps` */
export const resourceName = ({ group, resource }: GroupResource): string =>
  group === "" ? resource : `${resource}.${group}`;

/** The resource whose objects use up an entry of `spec.hard`, as {@link resourceName} writes it. */
export function chargedTo(entry: string): string | undefined {
  if (entry.startsWith("count/")) return entry.slice("count/".length);
  if (countedByName.includes(entry)) return entry;
  if (entry.startsWith("services.")) return "services";
  if (entry === "requests.storage" || entry.includes(".storageclass.storage.k8s.io/"))
    return "persistentvolumeclaims";
  return /^((limits\.)?(cpu|memory|ephemeral-storage)$|requests\.|hugepages-)/.test(entry)
    ? "pods"
    : undefined;
}

export function usageOf(resource: string, object: KubernetesObject): Quantities {
  const usage: Quantities = { [`count/${resource}`]: count(1) };
  if (resource === "pods" && hasEnded(object)) return usage;
  if (countedByName.includes(resource)) usage[resource] = count(1);
  if (resource === "pods") {
    for (const [name, amount] of Object.entries(podRequests(object)))
      usage[name] = usage[`requests.${name}`] = amount;
    for (const [name, amount] of Object.entries(podLimits(object)))
      usage[`limits.${name}`] = amount;
  } else if (resource === "services") {
    const { type, ports = [] } = (object as Service).spec ?? {};
    usage["services.loadbalancers"] = count(type === "LoadBalancer" ? 1 : 0);
    usage["services.nodeports"] = count(
      type === "LoadBalancer" || type === "NodePort" ? ports.length : 0,
    );
  } else if (resource === "persistentvolumeclaims") {
    const claim = object as PersistentVolumeClaim;
    const storageClassName = storageClassOf(claim);
    const { storage = count(0) } = parseResourceList(claim.spec?.resources?.requests);
    const ofClass = `${storageClassName}.storageclass.storage.k8s.io/`;
    usage["requests.storage"] = storage;
    if (storageClassName) {
      Object.assign(usage, {
        [`${ofClass}requests.storage`]: storage,
        [ofClass + resource]: count(1),
      });
    }
  }
  return usage;
}

/** Whether the quota's scopes include the object. A quota with scopes only counts pods. */
export function isInScope(
  { spec }: ResourceQuota,
  resource: string,
  object: KubernetesObject,
): boolean {
  const requirements: ScopeRequirement[] = [
    ...(spec?.scopes ?? []).map((scopeName) => ({ scopeName, operator: "Exists" })),
    ...(spec?.scopeSelector?.matchExpressions ?? []),
  ];
  return requirements.every((one) => resource === "pods" && podMatches(object, one));
}

function podMatches(pod: Pod, { scopeName, operator, values = [] }: ScopeRequirement): boolean {
  const { activeDeadlineSeconds, priorityClassName, affinity } = pod.spec ?? {};
  switch (scopeName) {
    case "Terminating":
    case "NotTerminating":
      return (activeDeadlineSeconds !== undefined) === (scopeName === "Terminating");
    case "BestEffort":
    case "NotBestEffort":
      return (pod.status?.qosClass === "BestEffort") === (scopeName === "BestEffort");
    case "PriorityClass":
      if (operator === "In" || operator === "NotIn")
        return values.includes(priorityClassName ?? "") === (operator === "In");
      return Boolean(priorityClassName) === (operator === "Exists");
    case "CrossNamespacePodAffinity":
      return [affinity?.podAffinity, affinity?.podAntiAffinity]
        .flatMap((rules) => [
          ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
          ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
            (one) => one.podAffinityTerm,
          ),
        ])
        .some((term) => term.namespaces?.length || term.namespaceSelector);
    default:
      return false;
  }
}
