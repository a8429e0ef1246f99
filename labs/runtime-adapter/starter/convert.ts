import type {
  CRIContainer,
  CRIContainerState,
  CRIContainerStatus,
  ContainerConfig,
  DockerContainer,
  PodSandbox,
  PodSandboxConfig,
  PodSandboxState,
} from "@reconcile/api";

/**
 * Stores CRI objects in Docker, using only container names and labels. The naming scheme is the one
 * that dockershim used.
 */

/** The image of the pause container, whose only job is to hold a pod's network. */
export const pauseImage = "registry.k8s.io/pause:3.10";

/** The label that distinguishes pause containers from a pod's own containers. */
export const typeLabel = "io.kubernetes.docker.type";
export const sandboxType = "podsandbox";
export const containerType = "container";

/** The label that holds the id of a container's sandbox. */
export const sandboxIdLabel = "io.kubernetes.sandbox.id";

const annotationPrefix = "annotation.";

/** `k8s_POD_web_default_<uid>_0` */
export function sandboxName({ metadata }: PodSandboxConfig): string {
  const { name, namespace, uid, attempt } = metadata;
  return ["k8s", "POD", name, namespace, uid, attempt].join("_");
}

/** `k8s_app_web_default_<uid>_0` */
export function containerName(sandbox: PodSandboxConfig, { metadata }: ContainerConfig): string {
  const { name, namespace, uid } = sandbox.metadata;
  return ["k8s", metadata.name, name, namespace, uid, metadata.attempt].join("_");
}

/** Merges labels and annotations, because Docker has only labels. */
export function dockerLabels({
  labels = {},
  annotations = {},
}: Pick<PodSandboxConfig, "labels" | "annotations">): Record<string, string> {
  const prefixed = Object.entries(annotations).map(([key, value]) => [
    annotationPrefix + key,
    value,
  ]);
  return { ...labels, ...(Object.fromEntries(prefixed) as Record<string, string>) };
}

/** Converts a pause container to a CRI sandbox. */
export function toPodSandbox(container: DockerContainer, state: PodSandboxState): PodSandbox {
  const [, , name = "", namespace = "", uid = "", attempt] = container.name.split("_");
  const { id, createdAt } = container;
  const metadata = { name, namespace, uid, attempt: Number(attempt) };
  return { id, metadata, state, createdAt, ...fromDockerLabels(container.labels) };
}

/** Converts a Docker container to a CRI container. */
export function toContainer(container: DockerContainer, state: CRIContainerState): CRIContainer {
  const podSandboxId = container.labels[sandboxIdLabel] ?? "";
  const {
    startedAt: _,
    finishedAt: __,
    exitCode: ___,
    ...shown
  } = toContainerStatus(container, state);
  return { ...shown, podSandboxId };
}

export function toContainerStatus(
  container: DockerContainer,
  state: CRIContainerState,
): CRIContainerStatus {
  const [, name = "", , , , attempt] = container.name.split("_");
  const { id, createdAt, startedAt, finishedAt, exitCode } = container;
  return {
    id,
    metadata: { name, attempt: Number(attempt) },
    image: { image: container.image },
    imageRef: container.imageId,
    state,
    createdAt,
    startedAt,
    finishedAt,
    exitCode,
    ...fromDockerLabels(container.labels),
  };
}

function fromDockerLabels(all: Readonly<Record<string, string>>): {
  labels: Record<string, string>;
  annotations: Record<string, string>;
} {
  const labels: Record<string, string> = {};
  const annotations: Record<string, string> = {};
  for (const [key, value] of Object.entries(all)) {
    if (key.startsWith(annotationPrefix)) annotations[key.slice(annotationPrefix.length)] = value;
    else if (key !== typeLabel && key !== sandboxIdLabel) labels[key] = value;
  }
  return { labels, annotations };
}
