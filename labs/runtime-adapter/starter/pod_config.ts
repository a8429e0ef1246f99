import type { Container, ContainerConfig, Pod, PodSandboxConfig } from "@reconcile/api";

/** Given. Builds the pod and container configs that the kubelet passes to a runtime. */

/** Labels that the kubelet puts on every container. */
export const podNameLabel = "io.kubernetes.pod.name";
export const podNamespaceLabel = "io.kubernetes.pod.namespace";
export const podUidLabel = "io.kubernetes.pod.uid";
export const containerNameLabel = "io.kubernetes.container.name";
/** The annotation that holds a container's restart count. */
export const restartCountAnnotation = "io.kubernetes.container.restartCount";

/** @param attempt how many sandboxes the pod had before */
export function sandboxConfigOf({ metadata = {}, spec }: Pod, attempt = 0): PodSandboxConfig {
  const { name = "", namespace = "default", uid = "", labels, annotations } = metadata;
  return {
    metadata: { name, namespace, uid, attempt },
    ...(spec?.hostNetwork && {
      linux: { securityContext: { namespaceOptions: { network: "NODE" } } },
    }),
    labels: { ...labels, ...ownLabels(name, namespace, uid) },
    annotations: { ...annotations },
  };
}

/** @param attempt how many containers of this name the pod had before */
export function containerConfigOf(
  pod: Pod,
  { name, image = "" }: Container,
  attempt = 0,
): ContainerConfig {
  const { metadata } = sandboxConfigOf(pod);
  return {
    metadata: { name, attempt },
    image: { image },
    labels: {
      ...ownLabels(metadata.name, metadata.namespace, metadata.uid),
      [containerNameLabel]: name,
    },
    annotations: { [restartCountAnnotation]: String(attempt) },
  };
}

function ownLabels(name: string, namespace: string, uid: string): Record<string, string> {
  return { [podNameLabel]: name, [podNamespaceLabel]: namespace, [podUidLabel]: uid };
}
