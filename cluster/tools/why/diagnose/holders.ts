/** Who holds the CPU, memory, host ports, nodes or devices that a pending pod waits for. */
import {
  labelSelectorAsSelector,
  parseQuantity,
  podRequests,
  type Node,
  type Pod,
} from "@reconcile/api";
import { devicesIn, deviceId, type Device } from "@/labs/gpus/starter/objects";
import type {
  DeviceClass,
  DeviceSelector,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceSlice,
} from "@/labs/gpus/solution/resources";
import { messageOf } from "@/lib/contract/message-of";
import { hasEnded } from "@/cluster/basics/objects/pod-state";
import { evaluateSelector } from "@/cluster/kubernetes/apiserver/cel/device-selector";
import { claimNameOf, podClaimsOf } from "@/cluster/kubernetes/controllers/pod-claims";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, groupedBy, formatNames, say, verbatim } from "../words";
import { explainMissingObject } from "./missing";

const shownHolders = 3;
const claims = "resource.k8s.io/resourceclaims";

const podsOn = (builder: ExplanationBuilder, nodes: readonly ObjectSnapshot<Node>[]) =>
  builder
    .list<Pod>("pods")
    .filter(
      ({ object }) =>
        !hasEnded(object) && nodes.some(({ tracked }) => tracked.name === object.spec?.nodeName),
    );

const byWorkload = (builder: ExplanationBuilder, pods: readonly ObjectSnapshot<Pod>[]) =>
  [...groupedBy(pods, (pod) => builder.topOwner(pod).tracked.uid).values()].map((group) => ({
    owner: builder.topOwner(group[0]!),
    pods: group,
    nodes: formatNames([...new Set(group.map(({ object }) => object.spec?.nodeName ?? ""))].sort()),
  }));

const traceReplicaCount = (builder: ExplanationBuilder, owner: ObjectSnapshot): PendingStep =>
  builder.value(owner.version, ".spec.replicas")
    ? builder.field(owner, ".spec.replicas")
    : builder.creation(owner.tracked);

function amountText(resource: string, milli: number): string {
  if (resource === "cpu") return `${milli}m`;
  return resource === "memory" ? `${Math.round(milli / 1_000 / 2 ** 20)}Mi` : `${milli / 1_000}`;
}

/**
 * Names the workloads that hold the most of a lacking resource: those with at least a quarter of the largest
 * share. It skips a node that would be too small for the pod even if it were empty.
 */
export function resourceHolders(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  reason: string,
  nodes: readonly ObjectSnapshot<Node>[],
): PendingStep[] {
  return [...reason.matchAll(/Insufficient ([^\s,]+)/g)].flatMap(([, resource = ""]) => {
    const requestOf = ({ object }: ObjectSnapshot<Pod>) =>
      podRequests(object)[resource]?.milliValue() ?? 0;
    const largeEnough = nodes.filter(
      ({ object }) =>
        parseQuantity(String(object.status?.allocatable?.[resource] ?? 0)).milliValue() >=
        requestOf(pod),
    );
    const workloads = byWorkload(builder, podsOn(builder, largeEnough))
      .map((one) => ({ ...one, held: one.pods.reduce((sum, each) => sum + requestOf(each), 0) }))
      .sort((a, b) => b.held - a.held);
    return workloads
      .filter(({ held }) => held > 0 && held * 4 >= workloads[0]!.held)
      .slice(0, shownHolders)
      .map(({ owner, pods, nodes: names, held }) => {
        const label = builder.label(owner.tracked);
        const [has, needs] = [held, requestOf(pod)].map((one) => amountText(resource, one));
        const [ownPriority, holderPriority] = [pod, pods[0]!].map(
          ({ object }) => object.spec?.priority ?? 0,
        );
        const isOutranked =
          owner.tracked !== builder.topOwner(pod).tracked && ownPriority! <= holderPriority!;
        const priorityNote = isOutranked
          ? say(
              ` It cannot preempt them, because its priority (${ownPriority}) is not above theirs (${holderPriority}).`,
              `它的优先级（${ownPriority}）不高于这些 Pod（${holderPriority}），所以无法抢占它们。`,
            )
          : verbatim("");
        const text = say(
          `${label} holds ${has} of ${resource} on ${names} with ${formatCount(pods.length, "pod")}. The pending pod requests ${needs}.${priorityNote.en}`,
          `${label} 的 ${pods.length} 个 Pod 在 ${names} 上占用了 ${has} 的 ${resource}，而等待中的 Pod 请求 ${needs}。${priorityNote.zh}`,
        );
        return builder.finding(text, {
          tracked: owner.tracked,
          because: [traceReplicaCount(builder, owner)],
          topic: "fit",
        });
      });
  });
}

/** The pods that the pending pod's own anti-affinity avoids, in the topology domains of these nodes. */
export function avoidedPods(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  nodes: readonly ObjectSnapshot<Node>[],
): PendingStep[] {
  const { podAntiAffinity } = pod.object.spec?.affinity ?? {};
  const terms = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const avoided = terms.flatMap(({ labelSelector, topologyKey, namespaces, namespaceSelector }) => {
    const domainOf = ({ object }: ObjectSnapshot<Node>) => object.metadata?.labels?.[topologyKey];
    const domains = nodes.flatMap((one) => domainOf(one) ?? []);
    const nodesInDomains = builder
      .list<Node>("nodes")
      .filter((one) => domains.includes(domainOf(one)!));
    const scope = namespaces ?? (namespaceSelector ? [] : [pod.tracked.namespace]);
    const selector = labelSelectorAsSelector(labelSelector);
    return podsOn(builder, nodesInDomains).filter(
      ({ tracked, object }) =>
        scope.includes(tracked.namespace) && selector.matches(object.metadata?.labels ?? {}),
    );
  });
  return byWorkload(builder, avoided)
    .slice(0, shownHolders)
    .map(({ owner, pods, nodes: names }) => {
      const others = formatNames(
        [...new Set(pods.map(({ tracked }) => builder.label(tracked)))],
        3,
      );
      const label = builder.label(owner.tracked);
      const sameOwnerNote =
        owner.tracked === builder.topOwner(pod).tracked
          ? say(
              ` ${label} owns both them and the pending pod.`,
              `它们和等待中的 Pod 同属于 ${label}。`,
            )
          : verbatim("");
      const text = say(
        `The pending pod's anti-affinity keeps it away from these pods on ${names}: ${others}.${sameOwnerNote.en}`,
        `等待中的 Pod 的反亲和性要求它避开 ${names} 上的这些 Pod：${others}。${sameOwnerNote.zh}`,
      );
      return builder.finding(text, { tracked: owner.tracked, topic: "neighbors" });
    });
}

export function portHolders(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  nodes: readonly ObjectSnapshot<Node>[],
): PendingStep[] {
  const portsOf = ({ object }: ObjectSnapshot<Pod>) =>
    (object.spec?.containers ?? [])
      .flatMap(({ ports = [] }) => ports)
      .flatMap(({ hostPort, protocol = "TCP" }) => (hostPort ? `${hostPort}/${protocol}` : []));
  const sharedBy = (other: ObjectSnapshot<Pod>) =>
    portsOf(other).filter((one) => portsOf(pod).includes(one));
  const holders = podsOn(builder, nodes).filter((other) => sharedBy(other).length > 0);
  return byWorkload(builder, holders)
    .slice(0, shownHolders)
    .map(({ owner, pods, nodes: names }) => {
      const label = builder.label(owner.tracked);
      const ports = formatNames(sharedBy(pods[0]!));
      const text = say(
        `${label} holds the host port ${ports} on ${names}.`,
        `${label} 占用了 ${names} 上的主机端口 ${ports}。`,
      );
      return builder.finding(text, {
        tracked: owner.tracked,
        because: [traceReplicaCount(builder, owner)],
      });
    });
}

/** The devices that pass the selectors, and the error of a selector that could not be evaluated. */
function selectDevices(devices: readonly Device[], selectors: readonly DeviceSelector[] = []) {
  try {
    const passes = (device: Device) =>
      selectors.every(({ cel }) => evaluateSelector(cel.expression, device));
    return { devices: devices.filter(passes), errors: [] };
  } catch (error) {
    return { devices: [], errors: [verbatim(messageOf(error))] };
  }
}

function deviceHolders(
  builder: ExplanationBuilder,
  devices: readonly Device[],
  count: number,
): Causes {
  const taken = builder
    .list<ResourceClaim>(claims)
    .flatMap((claim) =>
      (claim.object.status?.allocation?.devices.results ?? [])
        .map(({ driver, pool, device }) => ({ claim, id: deviceId(driver, pool, device) }))
        .filter(({ id }) => devices.some((one) => one.id === id)),
    );
  const free = devices.filter(({ id }) => !taken.some((one) => one.id === id));
  const places = formatNames(
    [...groupedBy(free, ({ slice }) => slice.spec.nodeName ?? slice.spec.pool.name)].map(
      ([node, group]) => `${node}: ${group.length}`,
    ),
  );
  const where = say(places && ` (${places})`, places && `（${places}）`);
  const users = taken.map(
    ({ claim }) =>
      builder.at<Pod>(builder.ledger.withUid(claim.object.status?.reservedFor?.[0]?.uid)) ??
      (claim as ObjectSnapshot as ObjectSnapshot<Pod>),
  );
  const holders = byWorkload(builder, users)
    .slice(0, shownHolders)
    .map(({ owner, pods }) => {
      const label = builder.label(owner.tracked);
      const text = say(
        `${label} holds ${pods.length} of the matching devices.`,
        `${label} 占用了 ${pods.length} 个符合条件的设备。`,
      );
      const isPinned = pods[0]!.object.spec?.nodeSelector && free.length >= count;
      const cause = isPinned
        ? builder.field(pods[0]!, ".spec.nodeSelector")
        : traceReplicaCount(builder, owner);
      return builder.finding(text, { tracked: owner.tracked, because: [cause], topic: "devices" });
    });
  const text = say(
    `Each pod needs ${formatCount(count, "device")} on one node. Of the ${devices.length} that match, ${free.length} ${free.length === 1 ? "is" : "are"} free${where.en}.`,
    `每个 Pod 需要同一节点上的 ${count} 个设备。符合条件的设备有 ${devices.length} 个，其中 ${free.length} 个空闲${where.zh}。`,
  );
  return [builder.finding(text, { topic: "devices" }), ...holders];
}

/** @param source the write that made the request */
function diagnoseRequest(
  builder: ExplanationBuilder,
  request: ExactDeviceRequest,
  source: () => PendingStep,
): Causes {
  const { deviceClassName: name, selectors, count = 1 } = request;
  const wanted = { kind: "DeviceClass", resource: "resource.k8s.io/deviceclasses", name };
  const deviceClass = builder.get<DeviceClass>(wanted.resource, "", name);
  if (!deviceClass) return [explainMissingObject(builder, wanted, source())];
  const published = builder
    .list<ResourceSlice>("resource.k8s.io/resourceslices")
    .flatMap(({ object }) => devicesIn(object));
  const topic = "devices";
  if (published.length === 0) {
    const text = say("No ResourceSlice publishes a device.", "没有任何 ResourceSlice 发布设备。");
    return [builder.finding(text, { topic })];
  }
  const label = builder.label(deviceClass.tracked);
  const ofClass = selectDevices(published, deviceClass.object.spec.selectors);
  if (ofClass.devices.length === 0) {
    const text = say(
      `${label} selects none of the ${formatCount(published.length, "published device")}.`,
      `已发布的设备有 ${published.length} 个，但 ${label} 一个也没有选中。`,
    );
    const because = [builder.field(deviceClass, ".spec.selectors")];
    return [
      builder.finding(text, {
        tracked: deviceClass.tracked,
        because,
        details: ofClass.errors,
        topic,
      }),
    ];
  }
  const { devices, errors } = selectDevices(ofClass.devices, selectors);
  const perNode = groupedBy(devices, ({ slice }) => slice.spec.nodeName ?? "");
  const devicesOnAnyNode = perNode.get("")?.length ?? 0;
  if ([...perNode].some(([node, group]) => group.length + (node ? devicesOnAnyNode : 0) >= count))
    return deviceHolders(builder, devices, count);
  const text =
    errors.length > 0
      ? say("The claim's selector fails with an error.", "ResourceClaim 的选择器求值出错。")
      : say(
          `The claim asks for ${formatCount(count, "device")} of ${label}, and no node has that many that match it.`,
          `ResourceClaim 请求 ${label} 的 ${count} 个设备，而没有哪个节点有这么多符合条件的设备。`,
        );
  return [builder.finding(text, { because: [source()], details: errors, topic })];
}

/** Why the claims of a pending pod have no devices. */
export function diagnoseDevices(
  builder: ExplanationBuilder,
  { tracked, object }: ObjectSnapshot<Pod>,
): Causes {
  return podClaimsOf(object).flatMap((entry) => {
    const claim = builder.get<ResourceClaim>(claims, tracked.namespace, claimNameOf(object, entry));
    if (!claim || claim.object.status?.allocation) return [];
    // The claim is a copy of the template as it was when the claim was created.
    const template = builder.at(
      builder.ledger.find({
        resource: "resource.k8s.io/resourceclaimtemplates",
        namespace: tracked.namespace,
        name: entry.resourceClaimTemplateName ?? "",
      }),
      claim.tracked.versions[0]!.revision,
    );
    const source = () =>
      template
        ? builder.field(template, ".spec.spec.devices")
        : builder.field(claim, ".spec.devices");
    return (claim.object.spec.devices?.requests ?? []).flatMap(({ exactly }) =>
      diagnoseRequest(builder, exactly, source),
    );
  });
}
