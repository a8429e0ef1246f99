/** Finds safeguards and settings that a pod template has lost. */
import { deepEqual, type PodSpec, type Volume } from "@reconcile/api";
import {
  allContainers,
  type PodSpec as WholePodSpec,
} from "@/cluster/kubernetes/apiserver/registry/pod-spec/types";
import type { Harm, Report } from "./changes";
import { containerHarms, containersOf } from "./containers";

export const podHarms = (old: PodSpec, current: PodSpec, report: Report): Harm[] =>
  [
    containerHarms,
    placementHarms,
    addedPrivileges,
    lostRestrictions,
    changedVolumeSources,
    addedHostAliases,
    shutdownHarms,
  ].flatMap((find) => find(old, current, report));

function placementHarms(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const constraintsOf = ({
    nodeSelector = {},
    affinity,
    topologySpreadConstraints: spread = [],
    priorityClassName,
  }: PodSpec) => ({
    // A required affinity does the same job as a selector.
    nodeSelector:
      Object.keys(nodeSelector).length > 0 ||
      affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
    podAntiAffinity:
      affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length,
    topologySpreadConstraints: spread.some((one) => one.whenUnsatisfiable === "DoNotSchedule"),
    priorityClassName,
  });

  const isPinned = ({ nodeName, nodeSelector, affinity }: PodSpec) =>
    Boolean(nodeName) ||
    /kubernetes\.io\/hostname|metadata\.name/.test(
      JSON.stringify([
        nodeSelector,
        affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
      ]),
    );

  const toleratesAll = ({ tolerations = [] }: PodSpec) => tolerations.some(({ key }) => !key);
  const outlastsNode = ({ tolerations = [] }: PodSpec) =>
    tolerations.some(
      ({ key = "", effect, tolerationSeconds }) =>
        /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key) &&
        effect !== "NoSchedule" &&
        tolerationSeconds === undefined,
    );
  const isCritical = ({ priorityClassName = "" }: PodSpec) =>
    priorityClassName.startsWith("system-");

  const remaining: Record<string, unknown> = constraintsOf(current);

  return [
    ...Object.entries(constraintsOf(old)).map(
      ([field, isSet]) =>
        Boolean(isSet) &&
        !remaining[field] &&
        report(
          "placement",
          field,
          `no longer has its \`${field}\`, so its next pods may be placed badly.`,
          `的 \`${field}\` 被去掉了，以后的 Pod 可能被放到不合适的位置。`,
        ),
    ),
    isPinned(current) &&
      !isPinned(old) &&
      report(
        "placement",
        "pinned",
        "now depends on a node's name, so it breaks when that node is replaced.",
        "现在依赖节点的名字，节点一换就无法运行。",
      ),
    toleratesAll(current) &&
      !toleratesAll(old) &&
      report(
        "placement",
        "tolerations",
        "now tolerates every taint, including those of failed and reserved nodes.",
        "现在容忍所有污点，连故障节点和专用节点的污点也不例外。",
      ),
    outlastsNode(current) &&
      !outlastsNode(old) &&
      report(
        "placement",
        "tolerationSeconds",
        "would now leave its pods on a failed node forever.",
        "的 Pod 以后会一直留在故障节点上，不再被迁走。",
      ),
    isCritical(current) &&
      !isCritical(old) &&
      report(
        "placement",
        "systemPriority",
        "has a priority that is reserved for the system, so it can preempt any other app.",
        "占用了留给系统组件的优先级，可以抢占任何其他应用。",
      ),
  ].filter((harm) => typeof harm === "object");
}

function addedPrivileges(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const privilegesOf = (spec: PodSpec): string[] => [
    ...(["hostNetwork", "hostPID", "hostIPC"] as const).filter((field) => spec[field]),
    ...(spec.volumes ?? []).flatMap(({ hostPath }) =>
      hostPath ? `hostPath ${hostPath.path}` : [],
    ),
    ...containersOf(spec).flatMap(({ securityContext }) => [
      ...(securityContext?.privileged ? ["privileged"] : []),
      ...(securityContext?.capabilities?.add ?? []),
    ]),
  ];
  const oldPrivileges = privilegesOf(old);
  // A hostPath below one that the pod already had is no new privilege.
  return privilegesOf(current)
    .filter((one) => !oldPrivileges.some((known) => one === known || one.startsWith(`${known}/`)))
    .map((one) =>
      report(
        "privileges",
        one,
        `now has \`${one}\`, which gives its pods power over their node.`,
        `现在有了 \`${one}\`，它的 Pod 因此可以操控所在的节点。`,
      ),
    );
}

function changedVolumeSources(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const sourceOf = ({ configMap, secret, persistentVolumeClaim, hostPath }: Volume) =>
    configMap?.name ?? secret?.secretName ?? persistentVolumeClaim?.claimName ?? hostPath?.path;
  return (old.volumes ?? [])
    .filter((before) =>
      current.volumes?.some(
        (after) => after.name === before.name && sourceOf(after) !== sourceOf(before),
      ),
    )
    .map(({ name }) =>
      report(
        "settings",
        `volume ${name}`,
        `now gets its volume \`${name}\` from another source.`,
        `的卷 \`${name}\` 换了来源。`,
      ),
    );
}

function lostRestrictions(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const restrictionsOf = (spec: WholePodSpec): string[] =>
    allContainers(spec).flatMap(({ securityContext }) => {
      const context = { ...spec.securityContext, ...securityContext };
      return Object.entries({
        runAsNonRoot: context.runAsNonRoot || context.runAsUser,
        readOnlyRootFilesystem: context.readOnlyRootFilesystem,
        allowPrivilegeEscalation: context.allowPrivilegeEscalation === false,
        "capabilities.drop": context.capabilities?.drop?.length,
        seccompProfile: context.seccompProfile && context.seccompProfile.type !== "Unconfined",
        automountServiceAccountToken: spec.automountServiceAccountToken === false,
      }).flatMap(([field, isSet]) => (isSet ? field : []));
    });
  const remaining = restrictionsOf(current as WholePodSpec);
  return restrictionsOf(old as WholePodSpec)
    .filter((field) => !remaining.includes(field))
    .map((field) =>
      report(
        "privileges",
        field,
        `is no longer restricted by \`${field}\`.`,
        `不再受 \`${field}\` 的限制。`,
      ),
    );
}

function addedHostAliases(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const [before, after] = [old, current].map((spec) => (spec as WholePodSpec).hostAliases);
  return after?.length && !deepEqual(before, after)
    ? [
        report(
          "settings",
          "hostAliases",
          "has a fixed IP address in `hostAliases`, which will be wrong when the real one changes.",
          "在 `hostAliases` 里写死了 IP 地址，真实地址一变就会出错。",
        ),
      ]
    : [];
}

/** In seconds. A server needs a few of them to finish its requests. */
const shortestShutdown = 5;

function shutdownHarms(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const graceOf = (spec: PodSpec) => spec.terminationGracePeriodSeconds ?? 30;
  const hooksOf = ({ containers }: PodSpec) => containers.filter((one) => one.lifecycle?.preStop);
  return graceOf(current) < Math.min(graceOf(old), shortestShutdown) ||
    hooksOf(current).length < hooksOf(old).length
    ? [
        report(
          "availability",
          "shutdown",
          "no longer gives its pods time to finish their requests before they stop.",
          "的 Pod 停止前，已经来不及处理完手头的请求。",
        ),
      ]
    : [];
}
