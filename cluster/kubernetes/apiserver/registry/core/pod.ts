import { fieldForbidden, isDNS1123Subdomain, type Pod as LabPod } from "@reconcile/api";
import { pods as labPods } from "@/labs/world/apiserver/resources/strategies";
import { keepAll } from "@/labs/world/apiserver/strategy";
import { age, at, computed, name, wide } from "@/cluster/basics/printers/columns";
import { ageOf, none } from "@/cluster/basics/printers/format";
import { isInitializing, podStatusText } from "@/cluster/basics/printers/status";
import { defineKind } from "../kind";
import { defaultPodSpec } from "../pod-spec/defaults";
import { qosClassOf } from "../pod-spec/resources";
import type { Pod } from "../pod-spec/types";
import { checkEphemeralContainersUpdate, checkPodSpecUpdate } from "../pod-spec/update";
import { checkPodSpec } from "../pod-spec/validation";
import { gangWarnings, nameWarnings, podSpecWarnings } from "../pod-spec/warnings";
import { validator } from "../validation/field";

function applyDefaults(pod: Pod): void {
  const spec = (pod.spec ??= {});
  defaultPodSpec(spec);
  spec.enableServiceLinks ??= true;
  if (spec.terminationGracePeriodSeconds! < 0) spec.terminationGracePeriodSeconds = 1;
  for (const { resources, ports = [] } of [...spec.containers!, ...(spec.initContainers ?? [])]) {
    if (resources?.limits) resources.requests = { ...resources.limits, ...resources.requests };
    if (spec.hostNetwork) for (const port of ports) port.hostPort ||= port.containerPort;
  }
}

const validate = validator<Pod>((pod) => {
  const spec = pod.at("spec");
  checkPodSpec(spec, true);
  for (const volume of spec.at("volumes").items()) {
    if (!volume.value?.ephemeral || !pod.value!.metadata?.name) continue;
    const claim = `${pod.value!.metadata?.name}-${volume.value.name ?? ""}`;
    volume
      .at("name")
      .check(() => isDNS1123Subdomain(claim).map((problem) => `PVC name "${claim}": ${problem}`));
  }
  for (const list of ["containers", "initContainers"] as const) {
    for (const container of spec.at(list).items()) {
      const image = container.at("image");
      if (image.value !== image.value?.trim())
        image.invalid("must not have leading or trailing whitespace");
    }
  }
});

/** The statuses of the containers that keep running: the main ones and the sidecars. */
function longRunning({ spec, status }: Pod) {
  const sidecars =
    spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === "Always") ?? [];
  const isSidecar = (one: { name?: string }) => sidecars.some(({ name }) => name === one.name);
  return {
    total: (spec?.containers?.length ?? 0) + sidecars.length,
    statuses: [
      ...(status?.initContainerStatuses?.filter(isSidecar) ?? []),
      ...(status?.containerStatuses ?? []),
    ],
  };
}

function ready(pod: Pod): string {
  const { total, statuses } = longRunning(pod);
  return `${statuses.filter((one) => one.ready).length}/${total}`;
}

function restarts(pod: Pod, now: number): string {
  const statuses = isInitializing(pod as LabPod)
    ? (pod.status?.initContainerStatuses ?? [])
    : longRunning(pod).statuses;
  const count = statuses.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  const last = statuses
    .flatMap(({ lastState }) => lastState?.terminated?.finishedAt ?? [])
    .sort()
    .at(-1);
  return count > 0 && last ? `${count} (${ageOf(last, now)} ago)` : String(count);
}

function readinessGates({ spec, status }: Pod): string {
  const gates = spec?.readinessGates ?? [];
  const passed = gates.filter(({ conditionType }) =>
    status?.conditions?.some(({ type, status }) => type === conditionType && status === "True"),
  );
  return gates.length > 0 ? `${passed.length}/${gates.length}` : none;
}

export const pods = defineKind<Pod>({
  kind: "Pod",
  resource: "pods",
  subresources: ["status", "binding"],
  shortNames: ["po"],
  categories: ["all"],
  applyDefaults,
  prepareForCreate(pod) {
    labPods.prepareForCreate!(pod as LabPod);
    pod.status!.qosClass = qosClassOf(pod);
  },
  prepareForStatusUpdate(pod, old) {
    const { status } = pod;
    keepAll(pod, old);
    pod.status = { ...status, qosClass: status?.qosClass ?? old.status?.qosClass };
  },
  validate,
  validateCreate: ({ spec }) => [
    ...(spec?.ephemeralContainers?.length
      ? [
          fieldForbidden(
            "spec.ephemeralContainers",
            "cannot be set on create; use the ephemeralcontainers updates instead",
          ),
        ]
      : []),
    ...(spec?.nodeName && spec.schedulingGates?.length
      ? [
          fieldForbidden(
            "spec.nodeName",
            "cannot be set until all schedulingGates have been cleared",
          ),
        ]
      : []),
  ],
  validateUpdate: validator<Pod>((pod, old) => checkPodSpecUpdate(pod.at("spec"), old.spec ?? {})),
  views: {
    ephemeralcontainers: {
      prepareForUpdate(pod, old) {
        const ephemeralContainers = pod.spec?.ephemeralContainers;
        keepAll(pod, old);
        pod.spec = { ...old.spec, ephemeralContainers };
      },
      validateUpdate: validator<Pod>((pod, old) =>
        checkEphemeralContainersUpdate(pod.at("spec"), old.spec ?? {}),
      ),
    },
  },
  warnings({ metadata, spec }, old) {
    if (!old) {
      return [
        ...nameWarnings(metadata?.name, "the Pod's hostname"),
        ...podSpecWarnings(spec, "spec"),
        ...gangWarnings(metadata, "metadata"),
      ];
    }
    const added = spec?.ephemeralContainers?.filter(
      ({ name }) => !old.spec?.ephemeralContainers?.some((one) => one.name === name),
    );
    return spec?.nodeName && added?.some(({ targetContainerName }) => targetContainerName)
      ? [
          "spec.ephemeralContainers: targetContainerName is not simulated, because containers have no process list and no /proc. The pod's network is shared.",
        ]
      : [];
  },
  gracePeriodSeconds: (pod, asked) => labPods.gracePeriodSeconds!(pod as LabPod, asked),
  selectableFields: {
    "spec.nodeName": ({ spec }) => spec?.nodeName,
    "spec.restartPolicy": ({ spec }) => spec?.restartPolicy,
    "spec.schedulerName": ({ spec }) => spec?.schedulerName,
    "spec.serviceAccountName": ({ spec }) => spec?.serviceAccountName,
    "spec.hostNetwork": ({ spec }) => spec?.hostNetwork ?? false,
    "status.phase": ({ status }) => status?.phase,
    "status.podIP": ({ status }) => status?.podIP,
    "status.nominatedNodeName": ({ status }) => status?.nominatedNodeName,
  },
  columns: [
    name,
    computed("Ready", ready),
    computed("Status", podStatusText),
    computed("Restarts", restarts),
    age,
    ...wide(
      at("IP", ".status.podIP"),
      at("Node", ".spec.nodeName"),
      at("Nominated Node", ".status.nominatedNodeName"),
      computed("Readiness Gates", readinessGates),
    ),
  ],
});
