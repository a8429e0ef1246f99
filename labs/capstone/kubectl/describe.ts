import { getControllerOf, podRequests } from "@reconcile/api";
import type {
  Container,
  ContainerState,
  ContainerStatus,
  Deployment,
  EndpointSlice,
  Event,
  KubernetesObject,
  Node,
  Pod,
  PodTemplateSpec,
  ReplicaSet,
  Service,
} from "@reconcile/api";
import { ageOf, joined, none, pairsOf } from "@/labs/world/printers/format";
import { select } from "@/labs/world/printers/jsonpath";
import type { Commands, Invocation } from "./command";
import { aligned, toYaml } from "./output";
import { fetchAll, references, type Target } from "./targets";

/** Labeled lines. A list has one item per line, undefined is left out, and text that starts with a line break is indented below its label. */
interface Fields {
  readonly [label: string]: string | number | boolean | undefined | string[] | Fields;
}

export function formatFields(fields: Fields): string {
  const shown = Object.entries(fields).filter(([, value]) => value !== undefined);
  const width = Math.max(...shown.map(([label]) => label.length)) + 3;
  return shown
    .map(([label, value]) => {
      const head = `${label}:`;
      if (Array.isArray(value))
        return head.padEnd(width) + (value.join(`\n${" ".repeat(width)}`) || none);
      const text = typeof value === "object" ? `\n${formatFields(value)}` : String(value);
      return text.startsWith("\n")
        ? head + text.replaceAll("\n", "\n  ")
        : head.padEnd(width) + text;
    })
    .join("\n");
}

const table = (header: readonly string[], rows: readonly (readonly unknown[])[]) =>
  rows.length === 0
    ? none
    : `\n${aligned([header, header.map((name) => "-".repeat(name.length)), ...rows.map((row) => row.map((cell) => String(cell ?? "")))], 2)}`;

const conditionsOf = (object: KubernetesObject) =>
  table(
    ["Type", "Status", "Reason"],
    (select(object, ".status.conditions[*]") as Record<string, string>[]).map(
      ({ type, status, reason }) => [type, status, reason],
    ),
  );

const taintText = ({
  key = "",
  value,
  effect,
}: {
  key?: string;
  value?: string;
  effect?: string;
}) => `${key}${value ? `=${value}` : ""}${effect ? `:${effect}` : ""}`;

function stateText({ running, waiting, terminated }: ContainerState = {}): string[] | undefined {
  if (running) return ["Running", `Started: ${running.startedAt}`];
  if (waiting)
    return [
      "Waiting",
      `Reason: ${waiting.reason}`,
      ...(waiting.message ? [`Message: ${waiting.message}`] : []),
    ];
  return (
    terminated && [
      "Terminated",
      `Reason: ${terminated.reason}`,
      `Exit Code: ${terminated.exitCode}`,
    ]
  );
}

function probeText(probe: Container["readinessProbe"]): string | undefined {
  if (!probe) return undefined;
  const { httpGet, tcpSocket, initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  const action = httpGet
    ? `http-get http://:${httpGet.port}${httpGet.path ?? "/"}`
    : tcpSocket
      ? `tcp-socket :${tcpSocket.port}`
      : "exec";
  return `${action} delay=${initialDelaySeconds}s period=${periodSeconds}s`;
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
            State: stateText(status?.state),
            "Last State": stateText(status?.lastState),
            Ready: status?.ready,
            "Restart Count": status?.restartCount,
            Limits: container.resources?.limits,
            Requests: container.resources?.requests,
            Liveness: probeText(container.livenessProbe),
            Readiness: probeText(container.readinessProbe),
            Environment: container.env?.map(({ name, value = "" }) => `${name}=${value}`),
          },
        ];
      }),
    )
  );
}

export const templateFields = ({ metadata, spec }: PodTemplateSpec = {}): Fields => ({
  "Pod Template": {
    Labels: pairsOf(metadata?.labels),
    Containers: containerFields(spec?.containers),
    "Node-Selectors": pairsOf(spec?.nodeSelector),
  },
});

const describers: Readonly<
  Record<string, (object: KubernetesObject, call: Invocation) => Fields | Promise<Fields>>
> = {
  pods: (pod: Pod) => ({
    Priority: pod.spec?.priority,
    Node: pod.spec?.nodeName ?? none,
    Status: pod.metadata?.deletionTimestamp ? "Terminating" : pod.status?.phase,
    IP: pod.status?.podIP,
    "Init Containers": containerFields(pod.spec?.initContainers, pod.status?.initContainerStatuses),
    Containers: containerFields(pod.spec?.containers, pod.status?.containerStatuses),
    Conditions: conditionsOf(pod),
    Volumes: pod.spec?.volumes && `\n${toYaml(pod.spec.volumes).trimEnd()}`,
    "Node-Selectors": pairsOf(pod.spec?.nodeSelector),
    Tolerations: (pod.spec?.tolerations ?? []).map(
      (one) =>
        taintText(one) +
        (one.tolerationSeconds === undefined ? "" : ` for ${one.tolerationSeconds}s`),
    ),
  }),
  deployments(deployment: Deployment) {
    const {
      spec,
      status: {
        replicas = 0,
        updatedReplicas = 0,
        availableReplicas = 0,
        unavailableReplicas = 0,
      } = {},
    } = deployment;
    const limits = spec?.strategy?.rollingUpdate;
    return {
      Selector: joined(pairsOf(spec?.selector.matchLabels)),
      Replicas: `${spec?.replicas} desired | ${updatedReplicas} updated | ${replicas} total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
      StrategyType: spec?.strategy?.type,
      RollingUpdateStrategy:
        limits && `${limits.maxUnavailable} max unavailable, ${limits.maxSurge} max surge`,
      ...templateFields(spec?.template),
      Conditions: conditionsOf(deployment),
    };
  },
  replicasets: ({ spec, status }: ReplicaSet) => ({
    Selector: joined(pairsOf(spec?.selector.matchLabels)),
    Replicas: `${status?.replicas} current / ${spec?.replicas} desired`,
    ...templateFields(spec?.template),
  }),
  async nodes(node: Node, { api }) {
    const pods = await api.list<Pod>("/api/v1/pods", {
      fieldSelector: `spec.nodeName=${node.metadata?.name},status.phase!=Succeeded,status.phase!=Failed`,
    });
    return {
      Taints: (node.spec?.taints ?? []).map(taintText),
      Unschedulable: node.spec?.unschedulable ?? false,
      Conditions: conditionsOf(node),
      Allocatable: node.status?.allocatable,
      PodCIDR: node.spec?.podCIDR,
      "Non-terminated Pods": table(
        ["Namespace", "Name", "CPU Requests", "Memory Requests"],
        pods.map((pod) => [
          pod.metadata?.namespace,
          pod.metadata?.name,
          podRequests(pod).cpu ?? 0,
          podRequests(pod).memory ?? 0,
        ]),
      ),
    };
  },
  async services({ metadata, spec }: Service, { api }) {
    const slices = await api.list<EndpointSlice>(
      `/apis/discovery.k8s.io/v1/namespaces/${metadata?.namespace}/endpointslices`,
      { labelSelector: `kubernetes.io/service-name=${metadata?.name}` },
    );
    return {
      Selector: joined(pairsOf(spec?.selector)),
      Type: spec?.type,
      IP: spec?.clusterIP,
      Port: spec?.ports?.map(({ port, protocol }) => `${port}/${protocol}`),
      TargetPort: spec?.ports?.map(({ targetPort, protocol }) => `${targetPort}/${protocol}`),
      Endpoints: joined(select(slices, "[*].endpoints[?(@.conditions.ready==true)].addresses[0]")),
    };
  },
  secrets: (secret) => ({ Data: Object.keys(select(secret, ".data")[0] ?? {}) }),
};

const anyKind = ({
  metadata: _metadata,
  kind: _kind,
  apiVersion: _apiVersion,
  ...rest
}: KubernetesObject): Fields =>
  Object.fromEntries(
    Object.entries(rest).map(([name, value]) => [
      name.replace(/^./, (first) => first.toUpperCase()),
      typeof value === "object" ? `\n${toYaml(value).trimEnd()}` : String(value),
    ]),
  );

async function describe(
  call: Invocation,
  { resource, object, name, namespace }: Target,
): Promise<string> {
  const { uid, labels, annotations } = object.metadata ?? {};
  const events = await call.api.list<Event>(`/api/v1/namespaces/${namespace || "default"}/events`, {
    fieldSelector: `involvedObject.uid=${uid}`,
  });
  const age = ({ lastTimestamp, firstTimestamp, count = 1 }: Event) =>
    ageOf(lastTimestamp, call.now()) +
    (count > 1 ? ` (x${count} over ${ageOf(firstTimestamp, call.now())})` : "");
  const owner = getControllerOf(object);
  return formatFields({
    Name: name,
    Namespace: namespace || undefined,
    Labels: pairsOf(labels),
    Annotations: pairsOf(annotations).filter(
      (pair) => !pair.includes("/last-applied-configuration="),
    ),
    "Controlled By": owner && `${owner.kind}/${owner.name}`,
    ...(await (describers[resource.name] ?? anyKind)(object, call)),
    Events: table(
      ["Type", "Reason", "Age", "From", "Message"],
      events.map((event) => [
        event.type,
        event.reason,
        age(event),
        event.source?.component,
        event.message,
      ]),
    ),
  });
}

export const describeCommands: Commands = {
  describe: {
    summary: { en: "Show an object's details and events", zh: "显示对象的详情和相关事件" },
    usage: "TYPE [NAME]",
    flags: "selector|l= filename|f= all-namespaces|A",
    async run(call) {
      const found = await fetchAll(call, await references(call));
      for (const [i, target] of found.entries())
        call.print((i > 0 ? "\n\n" : "") + (await describe(call, target)));
      if (found.length === 0) call.print("No resources found");
    },
  },
};
