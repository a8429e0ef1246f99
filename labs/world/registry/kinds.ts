import { mutatingWebhookConfigurations } from "./admissionregistration/mutating-webhook-configuration";
import { validatingWebhookConfigurations } from "./admissionregistration/validating-webhook-configuration";
import { controllerRevisions } from "./apps/controller-revision";
import { daemonSets } from "./apps/daemon-set";
import { deployments } from "./apps/deployment";
import { replicaSets } from "./apps/replica-set";
import { statefulSets } from "./apps/stateful-set";
import { horizontalPodAutoscalers } from "./autoscaling/horizontal-pod-autoscaler";
import { cronJobs } from "./batch/cron-job";
import { jobs } from "./batch/job";
import { leases } from "./coordination/lease";
import { configMaps } from "./core/config-map";
import { events } from "./core/event";
import { namespaces } from "./core/namespace";
import { nodes } from "./core/node";
import { persistentVolumes } from "./core/persistent-volume";
import { persistentVolumeClaims } from "./core/persistent-volume-claim";
import { pods } from "./core/pod";
import { replicationControllers } from "./core/replication-controller";
import { secrets } from "./core/secret";
import { services } from "./core/service";
import { serviceAccounts } from "./core/service-account";
import { endpointSlices } from "./discovery/endpoint-slice";
import { flowSchemas } from "./flowcontrol/flow-schema";
import { priorityLevelConfigurations } from "./flowcontrol/priority-level-configuration";
import { ipAddresses } from "./networking/ip-address";
import { podDisruptionBudgets } from "./policy/pod-disruption-budget";
import { clusterRoles } from "./rbac/cluster-role";
import { clusterRoleBindings } from "./rbac/cluster-role-binding";
import { roles } from "./rbac/role";
import { roleBindings } from "./rbac/role-binding";
import { priorityClasses } from "./scheduling/priority-class";
import { csiNodes } from "./storage/csi-node";
import { storageClasses } from "./storage/storage-class";
import { volumeAttachments } from "./storage/volume-attachment";
import type { ServedKind } from "./kind";

/**
 * The built-in kinds of the cluster, in the order of upstream's discovery: groups by priority, and
 * resources by name. `kubectl get all` prints in this order.
 */
export const servedKinds: readonly ServedKind[] = [
  // core
  configMaps,
  events,
  namespaces,
  nodes,
  persistentVolumeClaims,
  persistentVolumes,
  pods,
  replicationControllers,
  secrets,
  serviceAccounts,
  services,
  // apiregistration
  // apps
  controllerRevisions,
  daemonSets,
  deployments,
  replicaSets,
  statefulSets,
  // events
  // autoscaling
  horizontalPodAutoscalers,
  // batch
  cronJobs,
  jobs,
  // certificates
  // networking
  ipAddresses,
  // policy
  podDisruptionBudgets,
  // rbac
  clusterRoleBindings,
  clusterRoles,
  roleBindings,
  roles,
  // storage
  csiNodes,
  storageClasses,
  volumeAttachments,
  // admissionregistration
  mutatingWebhookConfigurations,
  validatingWebhookConfigurations,
  // scheduling
  priorityClasses,
  // coordination
  leases,
  // node
  // discovery
  endpointSlices,
  // resource
  // flowcontrol
  flowSchemas,
  priorityLevelConfigurations,
];
