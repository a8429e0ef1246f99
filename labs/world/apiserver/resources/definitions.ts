import type { Storage } from "@reconcile/api";
import { keepStatus, type ResourceStrategy, type WithSpec } from "../strategy";
import { namespaces } from "./namespaces";
import { deployments, nodes, pods, replicaSets, services } from "./strategies";
import { mutatingWebhookConfigurations, validatingWebhookConfigurations } from "./webhooks";

export type Subresource = "status" | "scale" | "binding" | "finalize";

/** A resource that an API server can serve, and what it offers besides the objects themselves. */
export interface ResourceDefinition {
  readonly strategy: ResourceStrategy<WithSpec>;
  readonly subresources: readonly Subresource[];
  /** Further subresources that update a part of the object, by name. */
  readonly views?: Readonly<Record<string, Partial<ResourceStrategy<WithSpec>>>>;
  /** Puts something between the registry and what keeps the objects, such as a conversion to the version in which they are kept. */
  readonly decorateStorage?: (objects: Storage<WithSpec>) => Storage<WithSpec>;
}

export interface ResourceNames {
  /** `""`, `"apps"`, `"example.com"` */
  readonly group: string;
  readonly version: string;
  /** The plural: `"databases"`. */
  readonly resource: string;
  readonly kind: string;
  /** True unless told otherwise. */
  readonly namespaced?: boolean;
}

function define<T extends WithSpec>(
  strategy: ResourceStrategy<T>,
  ...subresources: readonly Subresource[]
): ResourceDefinition {
  return { strategy: strategy as unknown as ResourceStrategy<WithSpec>, subresources };
}

/** A resource about which there is nothing special. */
function plain(
  { group, version, resource, kind, namespaced = true }: ResourceNames,
  ...subresources: readonly Subresource[]
): ResourceDefinition {
  const names = { resource: { group, resource }, kind: { group, kind }, version, namespaced };
  return define<WithSpec>(
    subresources.includes("status")
      ? {
          ...names,
          prepareForCreate: (object) => delete object.status,
          prepareForUpdate: keepStatus,
        }
      : names,
    ...subresources,
  );
}

/**
 * A resource of a CustomResourceDefinition, without a schema (apiextensions-apiserver, pkg/registry/customresource). Without the
 * sub-resource `status` a change of the status is one of the object, and makes a new generation.
 */
export function customResource(
  names: ResourceNames,
  ...subresources: readonly ("status" | "scale")[]
): ResourceDefinition {
  const { strategy } = plain(names, ...subresources);
  return define<WithSpec>(
    {
      ...strategy,
      allowUnconditionalUpdate: false,
      desiredState({ metadata: _, status, ...rest }) {
        return subresources.includes("status") ? rest : { ...rest, status };
      },
    },
    ...subresources,
  );
}

const core = (resource: string, kind: string, namespaced = true): ResourceNames => ({
  group: "",
  version: "v1",
  resource,
  kind,
  namespaced,
});
const other = (group: string, resource: string, kind: string, namespaced = true) => ({
  ...core(resource, kind, namespaced),
  group,
});
const rbac = "rbac.authorization.k8s.io";
const flowControl = "flowcontrol.apiserver.k8s.io";

const lease = plain(other("coordination.k8s.io", "leases", "Lease"));

/** What the components of a small cluster use. */
export const clusterResources: readonly ResourceDefinition[] = [
  define(pods, "status", "binding"),
  define(namespaces, "status", "finalize"),
  define(nodes, "status"),
  define(replicaSets, "status", "scale"),
  define(deployments, "status", "scale"),
  define(mutatingWebhookConfigurations),
  define(validatingWebhookConfigurations),
  define(services),
  plain(core("configmaps", "ConfigMap")),
  plain(core("secrets", "Secret")),
  plain(core("serviceaccounts", "ServiceAccount")),
  plain(core("events", "Event")),
  plain(core("persistentvolumes", "PersistentVolume", false)),
  plain(core("persistentvolumeclaims", "PersistentVolumeClaim")),
  { ...lease, strategy: { ...lease.strategy, allowUnconditionalUpdate: false } },
  plain(other("policy", "poddisruptionbudgets", "PodDisruptionBudget")),
  plain(other("scheduling.k8s.io", "priorityclasses", "PriorityClass", false)),
  plain(other("storage.k8s.io", "storageclasses", "StorageClass", false)),
  plain(other("storage.k8s.io", "csinodes", "CSINode", false)),
  plain(other("storage.k8s.io", "volumeattachments", "VolumeAttachment", false), "status"),
  plain(other("discovery.k8s.io", "endpointslices", "EndpointSlice")),
  plain(other("networking.k8s.io", "ipaddresses", "IPAddress", false)),
  plain(other(rbac, "roles", "Role")),
  plain(other(rbac, "rolebindings", "RoleBinding")),
  plain(other(rbac, "clusterroles", "ClusterRole", false)),
  plain(other(rbac, "clusterrolebindings", "ClusterRoleBinding", false)),
  plain(other(flowControl, "flowschemas", "FlowSchema", false), "status"),
  plain(
    other(flowControl, "prioritylevelconfigurations", "PriorityLevelConfiguration", false),
    "status",
  ),
  plain(
    {
      ...other("autoscaling", "horizontalpodautoscalers", "HorizontalPodAutoscaler"),
      version: "v2",
    },
    "status",
  ),
];

/** The same, and what further controllers and nodes work with. */
export const standardResources: readonly ResourceDefinition[] = [
  ...clusterResources,
  plain(core("endpoints", "Endpoints")),
  plain(core("resourcequotas", "ResourceQuota"), "status"),
  plain(core("limitranges", "LimitRange")),
  plain(other("apps", "statefulsets", "StatefulSet"), "status", "scale"),
  plain(other("apps", "daemonsets", "DaemonSet"), "status"),
  plain(other("apps", "controllerrevisions", "ControllerRevision")),
  plain(other("batch", "jobs", "Job"), "status"),
  plain(other("networking.k8s.io", "networkpolicies", "NetworkPolicy")),
  plain(other("storage.k8s.io", "csidrivers", "CSIDriver", false)),
];
