import type {
  Container,
  ContainerState,
  ContainerStatus,
  EnvVar,
  Pod,
  PodTemplateSpec,
  Probe,
  Toleration,
} from "@reconcile/api";
import { joined, none, pairsOf } from "@/cluster/basics/printers/format";
import type { Invocation } from "../command";
import {
  conditionsOf,
  dateText,
  Detailed,
  phaseText,
  stateFields,
  table,
  unlessBrief,
  yamlBlock,
  type Describers,
  type Fields,
} from "./fields";

export const taintText = ({ key = "", value, effect }: Toleration) =>
  `${key}${value ? `=${value}` : ""}${effect ? `:${effect}` : ""}`;

const tolerationText = (one: Toleration): string =>
  taintText(one) +
  (one.operator === "Exists" ? " op=Exists" : "") +
  (one.tolerationSeconds === undefined ? "" : ` for ${one.tolerationSeconds}s`);

function stateText({ running, waiting, terminated }: ContainerState = {}): Detailed | undefined {
  if (running) return new Detailed("Running", { Started: dateText(running.startedAt) });
  if (waiting) {
    return new Detailed("Waiting", {
      Reason: waiting.reason,
      Message: waiting.message || undefined,
    });
  }
  return (
    terminated &&
    new Detailed("Terminated", {
      Reason: terminated.reason,
      Message: terminated.message ? terminated.message.trimEnd().split("\n") : undefined,
      "Exit Code": terminated.exitCode,
      Started: dateText(terminated.startedAt),
      Finished: dateText(terminated.finishedAt),
    })
  );
}

export function probeText(probe: Probe | undefined): string | undefined {
  if (!probe) return undefined;
  const {
    httpGet,
    tcpSocket,
    grpc,
    exec,
    initialDelaySeconds = 0,
    timeoutSeconds = 1,
    periodSeconds = 10,
    successThreshold = 1,
    failureThreshold = 3,
  } = probe;
  const action =
    (httpGet && `http-get http://:${httpGet.port}${httpGet.path ?? "/"}`) ??
    (tcpSocket && `tcp-socket :${tcpSocket.port}`) ??
    (grpc && `grpc <pod>:${grpc.port}`) ??
    `exec [${exec?.command?.join(" ")}]`;
  return `${action} delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s #success=${successThreshold} #failure=${failureThreshold}`;
}

function valueText({ value = "", valueFrom }: EnvVar): string {
  const {
    secretKeyRef: secret,
    configMapKeyRef: configMap,
    fieldRef,
    resourceFieldRef,
  } = valueFrom ?? {};
  if (secret) return `<set to the key '${secret.key}' in secret '${secret.name}'>`;
  if (configMap) return `<set to the key '${configMap.key}' of config map '${configMap.name}'>`;
  return valueFrom ? `(${fieldRef?.fieldPath ?? resourceFieldRef?.resource})` : value;
}

function containerFields(
  containers: readonly Container[] | undefined,
  statuses: readonly ContainerStatus[] = [],
): Fields | undefined {
  return (
    containers &&
    Object.fromEntries(
      containers.map((container) => {
        const status = statuses.find(({ name }) => name === container.name);
        return [
          container.name,
          {
            Image: container.image,
            Port: joined(
              container.ports?.map(
                ({ containerPort, protocol = "TCP" }) => `${containerPort}/${protocol}`,
              ),
            ),
            Command: container.command,
            Args: container.args,
            State: stateText(status?.state),
            "Last State": stateText(status?.lastState),
            Ready: status && (status.ready ? "True" : "False"),
            "Restart Count": status?.restartCount,
            Limits: container.resources?.limits,
            Requests: container.resources?.requests,
            Liveness: probeText(container.livenessProbe),
            Readiness: probeText(container.readinessProbe),
            Startup: probeText(container.startupProbe),
            "Environment Variables from": container.envFrom?.map(({ configMapRef, secretRef }) =>
              configMapRef ? `${configMapRef.name}  ConfigMap` : `${secretRef?.name}  Secret`,
            ),
            Environment:
              container.env &&
              Object.fromEntries(container.env.map((one) => [one.name, valueText(one)])),
            Mounts: container.volumeMounts?.map(
              ({ mountPath, name, readOnly }) =>
                `${mountPath} from ${name} (${readOnly ? "ro" : "rw"})`,
            ),
          },
        ];
      }),
    )
  );
}

export const templateFields = (
  call: Invocation,
  { metadata, spec }: PodTemplateSpec = {},
): Fields => ({
  "Pod Template": {
    Labels: pairsOf(metadata?.labels),
    Annotations: unlessBrief(
      call,
      metadata?.annotations && pairsOf(metadata.annotations).map((pair) => pair.replace("=", ": ")),
    ),
    "Service Account": spec?.serviceAccountName,
    "Init Containers": containerFields(spec?.initContainers),
    Containers: containerFields(spec?.containers),
    Volumes: yamlBlock(spec?.volumes),
    "Node-Selectors": pairsOf(spec?.nodeSelector),
    Tolerations: unlessBrief(call, (spec?.tolerations ?? []).map(tolerationText)),
  },
});

function gracePeriodText({ metadata }: Pod): string | undefined {
  return metadata?.deletionTimestamp && `${metadata.deletionGracePeriodSeconds ?? 0}s`;
}

function readinessGatesOf({ spec, status }: Pod): string | undefined {
  const rows = spec?.readinessGates?.map(({ conditionType }) => [
    conditionType,
    status?.conditions?.find(({ type }) => type === conditionType)?.status ?? none,
  ]);

  return rows && table(["Type", "Status"], rows);
}

export const podDescribers: Describers = {
  Pod: (pod: Pod, call) => ({
    Priority: pod.spec?.priority,
    "Priority Class Name": pod.spec?.priorityClassName,
    "Service Account": pod.spec?.serviceAccountName,
    Node: pod.spec?.nodeName ?? none,
    "Start Time": unlessBrief(call, dateText(pod.status?.startTime)),
    Status: phaseText(pod, call),
    ...stateFields(call, { "Termination Grace Period": gracePeriodText(pod) }),
    Reason: pod.status?.reason,
    Message: pod.status?.message,
    IP: pod.status?.podIP,
    NominatedNodeName: unlessBrief(call, pod.status?.nominatedNodeName),
    "Init Containers": containerFields(pod.spec?.initContainers, pod.status?.initContainerStatuses),
    Containers: containerFields(pod.spec?.containers, pod.status?.containerStatuses),
    "Ephemeral Containers": containerFields(
      pod.spec?.ephemeralContainers,
      pod.status?.ephemeralContainerStatuses,
    ),
    ...stateFields(call, { "Readiness Gates": readinessGatesOf(pod) }),
    Conditions: conditionsOf(pod),
    Volumes: yamlBlock(pod.spec?.volumes),
    "QoS Class": pod.status?.qosClass,
    "Node-Selectors": pairsOf(pod.spec?.nodeSelector),
    Tolerations: (pod.spec?.tolerations ?? []).map(tolerationText),
    ...stateFields(call, {
      "Topology Spread Constraints": yamlBlock(pod.spec?.topologySpreadConstraints),
    }),
  }),
};
