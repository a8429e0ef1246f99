import { fieldForbidden, fieldInvalid, fieldRequired } from "@reconcile/api";
import type {
  Deployment,
  FieldError,
  KubernetesObject,
  Node,
  Pod,
  ReplicaSet,
  RollingUpdateDeployment,
  Service,
} from "@reconcile/api";
import { keepStatus, type ResourceStrategy } from "../strategy";

/** Fields that pods are selected by: a kubelet asks for those of its node, a scheduler for those of none. */
function podFields({ metadata, spec, status }: Pod): Record<string, string> {
  return {
    "metadata.name": metadata?.name ?? "",
    "metadata.namespace": metadata?.namespace ?? "",
    "spec.nodeName": spec?.nodeName ?? "",
    "spec.schedulerName": spec?.schedulerName ?? "",
    "status.phase": status?.phase ?? "",
  };
}

/** registry/core/pod/strategy.go, and the defaults of apis/core/v1/defaults.go that the cluster looks at. */
export const pods: ResourceStrategy<Pod> = {
  resource: { group: "", resource: "pods" },
  kind: { group: "", kind: "Pod" },
  version: "v1",
  namespaced: true,
  applyDefaults({ spec }) {
    if (spec === undefined) return;
    spec.restartPolicy ??= "Always";
    spec.schedulerName ??= "default-scheduler";
    spec.terminationGracePeriodSeconds ??= 30;
    spec.priority ??= 0;
    for (const container of [...spec.containers, ...(spec.initContainers ?? [])]) {
      const { limits, requests } = container.resources ?? {};
      // What has a limit and no request asks for its limit.
      if (limits !== undefined)
        container.resources = { ...container.resources, requests: { ...limits, ...requests } };
    }
  },
  prepareForCreate(pod) {
    pod.status = { phase: "Pending" };
    if (pod.spec?.schedulingGates?.length) {
      pod.status.conditions = [
        {
          type: "PodScheduled",
          status: "False",
          reason: "SchedulingGated",
          message: "Scheduling is blocked due to non-empty scheduling gates",
        },
      ];
    }
  },
  prepareForUpdate: keepStatus,
  validate({ spec }) {
    const errors: FieldError[] = [];
    if (spec === undefined || spec.containers.length === 0)
      errors.push(fieldRequired("spec.containers", ""));
    for (const [i, { name, image }] of (spec?.containers ?? []).entries()) {
      if (!name) errors.push(fieldRequired(`spec.containers[${i}].name`, ""));
      if (!image) errors.push(fieldRequired(`spec.containers[${i}].image`, ""));
    }
    return errors;
  },
  validateUpdate(pod, old) {
    const errors: FieldError[] = [];
    if (pod.spec?.nodeName !== old.spec?.nodeName) {
      errors.push(
        fieldForbidden(
          "spec.nodeName",
          "pod updates may not change the node; see the sub-resource binding",
        ),
      );
    }
    const gates = new Set(old.spec?.schedulingGates?.map(({ name }) => name));
    const added = pod.spec?.schedulingGates?.find(({ name }) => !gates.has(name));
    if (added !== undefined) {
      errors.push(
        fieldForbidden(
          "spec.schedulingGates",
          `only deletion is allowed, but found new scheduling gate '${added.name}'`,
        ),
      );
    }
    return errors;
  },
  gracePeriodSeconds({ spec, status }, asked) {
    // Nobody runs it, or it has ended: there is nothing to wait for.
    if (!spec?.nodeName || status?.phase === "Succeeded" || status?.phase === "Failed") return 0;
    return asked ?? spec.terminationGracePeriodSeconds ?? 30;
  },
  fieldsOf: podFields,
};

export const nodes: ResourceStrategy<Node> = {
  resource: { group: "", resource: "nodes" },
  kind: { group: "", kind: "Node" },
  version: "v1",
  namespaced: false,
  prepareForUpdate: keepStatus,
};

function replicasError(replicas: number | undefined): FieldError[] {
  return replicas !== undefined && replicas < 0
    ? [fieldInvalid("spec.replicas", replicas, "must be greater than or equal to 0")]
    : [];
}

/** The template's labels have to be among those that the selector selects. */
function templateError(
  spec:
    | {
        selector?: { matchLabels?: Record<string, string> };
        template?: { metadata?: KubernetesObject["metadata"] };
      }
    | undefined,
): FieldError[] {
  const labels = spec?.template?.metadata?.labels ?? {};
  const matches = Object.entries(spec?.selector?.matchLabels ?? {}).every(
    ([key, value]) => labels[key] === value,
  );
  return matches
    ? []
    : [
        fieldInvalid(
          "spec.template.metadata.labels",
          labels,
          "`selector` does not match template `labels`",
        ),
      ];
}

export const replicaSets: ResourceStrategy<ReplicaSet> = {
  resource: { group: "apps", resource: "replicasets" },
  kind: { group: "apps", kind: "ReplicaSet" },
  version: "v1",
  namespaced: true,
  applyDefaults({ spec }) {
    if (spec !== undefined) spec.replicas ??= 1;
  },
  prepareForCreate(set) {
    set.status = { replicas: 0 };
  },
  prepareForUpdate: keepStatus,
  validate: ({ spec }) => [...replicasError(spec?.replicas), ...templateError(spec)],
};

function rollingUpdateErrors(limits: RollingUpdateDeployment = {}): FieldError[] {
  const invalid = (name: keyof RollingUpdateDeployment, why: string) =>
    fieldInvalid(`spec.strategy.rollingUpdate.${name}`, limits[name], why);
  const names = ["maxSurge", "maxUnavailable"] as const;
  if (names.every((name) => limits[name] === 0 || limits[name] === "0%"))
    return [invalid("maxUnavailable", "may not be 0 when `maxSurge` is 0")];
  return names
    .filter((name) => !/^(\d+|"\d+%")$/.test(JSON.stringify(limits[name] ?? 0)))
    .map((name) => invalid(name, "must be a non-negative integer or a percentage such as '25%'"));
}

export const deployments: ResourceStrategy<Deployment> = {
  resource: { group: "apps", resource: "deployments" },
  kind: { group: "apps", kind: "Deployment" },
  version: "v1",
  namespaced: true,
  applyDefaults({ spec }) {
    if (spec === undefined) return;
    spec.replicas ??= 1;
    spec.revisionHistoryLimit ??= 10;
    spec.progressDeadlineSeconds ??= 600;
    spec.strategy = { type: "RollingUpdate", ...spec.strategy };
    if (spec.strategy.type === "RollingUpdate") {
      spec.strategy.rollingUpdate = {
        maxSurge: "25%",
        maxUnavailable: "25%",
        ...spec.strategy.rollingUpdate,
      };
    }
  },
  prepareForCreate(deployment) {
    deployment.status = {};
  },
  prepareForUpdate: keepStatus,
  // The controller writes the revision annotation along with the status.
  prepareForStatusUpdate(deployment, old) {
    deployment.spec = old.spec;
    deployment.metadata = { ...deployment.metadata, labels: old.metadata?.labels };
  },
  validate: ({ spec }) => [
    ...replicasError(spec?.replicas),
    ...templateError(spec),
    ...rollingUpdateErrors(spec?.strategy?.rollingUpdate),
  ],
};

/** An update that says nothing of the Service's address leaves it as it is (registry/core/service/storage/alloc.go, patchAllocatedValues). */
export const services: ResourceStrategy<Service> = {
  resource: { group: "", resource: "services" },
  kind: { group: "", kind: "Service" },
  version: "v1",
  namespaced: true,
  prepareForUpdate({ spec }, { spec: old }) {
    if (spec === undefined || spec.type === "ExternalName" || old?.clusterIP === undefined) return;
    spec.clusterIP ??= old.clusterIP;
    if (old.clusterIPs !== undefined) spec.clusterIPs ??= old.clusterIPs;
  },
};
