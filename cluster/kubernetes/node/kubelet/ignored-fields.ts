import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import { allContainers, type PodSpec, type Volume } from "../../apiserver/registry/pod-spec/types";

/** The API server gives a volume's files this mode by default. */
const defaultFileMode = 0o644;

function hasFileMode({ configMap, secret, downwardAPI, projected }: Volume): boolean {
  const source = configMap ?? secret ?? downwardAPI ?? projected;
  return (source?.defaultMode ?? defaultFileMode) !== defaultFileMode;
}

/** The fields of a pod that a real node would act on and a simulated one doesn't, sorted by name. */
export function listIgnoredFields(spec: PodSpec): string[] {
  const containers = allContainers(spec);
  const hasHostPort = containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort));
  const settings = Object.entries({
    hostPort: hasHostPort && !spec.hostNetwork,
    activeDeadlineSeconds: spec.activeDeadlineSeconds,
    "emptyDir.sizeLimit": spec.volumes?.some(({ emptyDir }) => emptyDir?.sizeLimit),
    "emptyDir.medium": spec.volumes?.some(({ emptyDir }) => emptyDir?.medium),
    "hostPath.type": spec.volumes?.some(
      ({ hostPath }) => hostPath?.type && !hostPath.type.endsWith("OrCreate"),
    ),
    defaultMode: spec.volumes?.some(hasFileMode),
    allowPrivilegeEscalation: containers.some(
      ({ securityContext }) => securityContext?.allowPrivilegeEscalation === false,
    ),
    setHostnameAsFQDN: spec.setHostnameAsFQDN,
    runtimeClassName: spec.runtimeClassName,
    shareProcessNamespace: spec.shareProcessNamespace,
    hostPID: spec.hostPID,
    hostIPC: spec.hostIPC,
    "eviction at the ephemeral-storage limit": containers.some(
      ({ resources }) => resources?.limits?.["ephemeral-storage"],
    ),
  });
  const securitySettings = [spec, ...containers]
    .flatMap(({ securityContext }) => Object.entries(securityContext ?? {}))
    .filter(([name]) => name !== "readOnlyRootFilesystem");

  const names = [...settings, ...securitySettings].flatMap(([name, value]) => (value ? name : []));
  return [...new Set(names)].sort();
}

const noUsers =
  "runAsUser and runAsNonRoot are not enforced, because simulated containers have no users.";

/** These fields have an event of their own, and the others share one. */
const eventMessages = {
  hostPort: "hostPort only affects scheduling and carries no traffic. Use a NodePort Service.",
  activeDeadlineSeconds: "activeDeadlineSeconds doesn't stop a pod. Set it on a Job.",
  runAsUser: noUsers,
  runAsNonRoot: noUsers,
  "emptyDir.sizeLimit": "emptyDir.sizeLimit is not enforced.",
  setHostnameAsFQDN: "setHostnameAsFQDN doesn't change the hostname.",
  runtimeClassName: "runtimeClassName is ignored, because nodes have one runtime.",
};

/** The messages of the events that the kubelet records when the pod starts. */
export function ignoredFields(spec: PodSpec, oldBehaviors: OldBehaviors): string[] {
  const names = listIgnoredFields(spec);
  const found = Object.entries(eventMessages).filter(([name]) => names.includes(name));
  const messages = [...new Set(found.map(([, message]) => message))];

  const others = names.filter((name) => !Object.hasOwn(eventMessages, name));
  if (others.length === 0 || oldBehaviors.reportsFewIgnoredFields) return messages;

  return [...messages, `These settings have no effect here: ${others.join(", ")}.`];
}
