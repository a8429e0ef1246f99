// For API servers that outside courses assemble. The cluster uses the columns in ../registry.
import type {
  CustomResourceDefinition,
  Deployment,
  Event,
  Node,
  Pod,
  RoleBinding,
  Service,
} from "@reconcile/api";
import {
  age,
  at,
  computed,
  customColumns,
  data,
  name,
  since,
  templateColumns,
  wide,
  type Column,
} from "./column";
import { kubernetesVersion } from "../version";
import { ageOf, joined, pairsOf } from "./format";
import { select } from "./jsonpath";
import { nodeStatusText, podStatusText } from "./status";

const role = computed<RoleBinding>("Role", ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`);
const accessModes = computed("Access Modes", (object) =>
  // This abbreviates ReadWriteOnce to RWO, and ReadOnlyMany to ROX.
  select(object, ".spec.accessModes[*]").join(",").replace(/Many/g, "X").replace(/[a-z]/g, ""),
);

function restarts({ status }: Pod, now: number): string {
  const containers = status?.containerStatuses ?? [];
  const count = containers.reduce((sum, { restartCount }) => sum + restartCount, 0);
  const last = containers
    .flatMap(({ lastState }) => lastState?.terminated?.finishedAt ?? [])
    .sort()
    .at(-1);
  return count > 0 && last ? `${count} (${ageOf(last, now)} ago)` : String(count);
}

/** A function, so that the cluster doesn't build these at boot. */
const builtIn = (): Readonly<Record<string, readonly Column[]>> => ({
  pods: [
    name,
    computed<Pod>(
      "Ready",
      ({ spec, status }) =>
        `${status?.containerStatuses?.filter(({ ready }) => ready).length ?? 0}/${spec?.containers.length}`,
    ),
    computed("Status", podStatusText),
    computed("Restarts", restarts),
    age,
    ...wide(at("IP", ".status.podIP"), at("Node", ".spec.nodeName")),
  ],
  nodes: [
    name,
    computed("Status", nodeStatusText),
    computed<Node>("Roles", ({ metadata }) =>
      joined(
        Object.keys(metadata?.labels ?? {}).flatMap(
          (key) => key.split("node-role.kubernetes.io/")[1] ?? [],
        ),
      ),
    ),
    age,
    at("Version", ".status.nodeInfo.kubeletVersion", kubernetesVersion),
    ...wide(at("Internal-IP", '.status.addresses[?(@.type=="InternalIP")].address')),
  ],
  deployments: [
    name,
    computed<Deployment>(
      "Ready",
      ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas}`,
    ),
    at("Up-to-date", ".status.updatedReplicas", "0"),
    at("Available", ".status.availableReplicas", "0"),
    age,
    ...templateColumns,
  ],
  replicasets: [
    name,
    at("Desired", ".spec.replicas"),
    at("Current", ".status.replicas", "0"),
    at("Ready", ".status.readyReplicas", "0"),
    age,
    ...templateColumns,
  ],
  services: [
    name,
    at("Type", ".spec.type"),
    at("Cluster-IP", ".spec.clusterIP"),
    computed<Service>("External-IP", ({ spec }) =>
      spec?.type === "LoadBalancer"
        ? "<pending>"
        : (spec?.externalName ?? joined(spec?.externalIPs)),
    ),
    computed<Service>("Port(s)", ({ spec }) =>
      joined(
        spec?.ports?.map(
          ({ port, nodePort, protocol }) => `${port}${nodePort ? `:${nodePort}` : ""}/${protocol}`,
        ),
      ),
    ),
    age,
    ...wide(computed<Service>("Selector", ({ spec }) => joined(pairsOf(spec?.selector)))),
  ],
  endpointslices: [
    name,
    at("AddressType", ".addressType"),
    at("Ports", ".ports[*].port", "<unset>"),
    at("Endpoints", ".endpoints[*].addresses[*]", "<unset>"),
    age,
  ],
  events: [
    since("Last Seen", ".lastTimestamp"),
    at("Type", ".type"),
    at("Reason", ".reason"),
    computed<Event>(
      "Object",
      ({ involvedObject }) => `${involvedObject.kind?.toLowerCase()}/${involvedObject.name}`,
    ),
    ...wide(at("Source", ".source.component")),
    at("Message", ".message"),
    ...wide(since("First Seen", ".firstTimestamp"), at("Count", ".count"), name),
  ],
  namespaces: [name, at("Status", ".status.phase"), age],
  configmaps: [name, data, age],
  secrets: [name, at("Type", ".type", "Opaque"), data, age],
  leases: [name, at("Holder", ".spec.holderIdentity", ""), age],
  persistentvolumeclaims: [
    name,
    at("Status", ".status.phase", "Pending"),
    at("Volume", ".spec.volumeName", ""),
    at("Capacity", ".status.capacity.storage", ""),
    accessModes,
    at("StorageClass", ".spec.storageClassName", ""),
    age,
  ],
  persistentvolumes: [
    name,
    at("Capacity", ".spec.capacity.storage"),
    accessModes,
    at("Reclaim Policy", ".spec.persistentVolumeReclaimPolicy"),
    at("Status", ".status.phase", ""),
    computed("Claim", (volume) => select(volume, ".spec.claimRef['namespace','name']").join("/")),
    at("StorageClass", ".spec.storageClassName", ""),
    age,
  ],
  storageclasses: [
    name,
    at("Provisioner", ".provisioner"),
    at("ReclaimPolicy", ".reclaimPolicy", "Delete"),
    age,
  ],
  volumeattachments: [
    name,
    at("Attacher", ".spec.attacher"),
    at("PV", ".spec.source.persistentVolumeName"),
    at("Node", ".spec.nodeName"),
    at("Attached", ".status.attached", "false"),
    age,
  ],
  poddisruptionbudgets: [
    name,
    at("Min Available", ".spec.minAvailable", "N/A"),
    at("Max Unavailable", ".spec.maxUnavailable", "N/A"),
    at("Allowed Disruptions", ".status.disruptionsAllowed", "0"),
    age,
  ],
  priorityclasses: [
    name,
    at("Value", ".value"),
    at("Global-Default", ".globalDefault", "false"),
    age,
  ],
  rolebindings: [name, role, age],
  clusterrolebindings: [name, role, age],
  flowschemas: [
    name,
    at("PriorityLevel", ".spec.priorityLevelConfiguration.name"),
    at("MatchingPrecedence", ".spec.matchingPrecedence"),
    at("DistinguisherMethod", ".spec.distinguisherMethod.type"),
    age,
  ],
  horizontalpodautoscalers: [
    name,
    computed("Reference", (scaler) =>
      select(scaler, ".spec.scaleTargetRef['kind','name']").join("/"),
    ),
    at("MinPods", ".spec.minReplicas", "1"),
    at("MaxPods", ".spec.maxReplicas"),
    at("Replicas", ".status.currentReplicas", "0"),
    age,
  ],
});

export function columnsOf(
  resource: string,
  version: string,
  definition: CustomResourceDefinition | undefined,
): readonly Column[] {
  return definition ? customColumns(version, definition) : (builtIn()[resource] ?? [name, age]);
}
