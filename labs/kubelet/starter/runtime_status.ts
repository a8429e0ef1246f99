/**
 * The runtime's view of one pod. The manifest is the desired state, and this is the actual state
 * (pkg/kubelet/container/runtime.go, PodStatus). Given.
 */

/** A pod's sandbox: the environment that its containers share, including the network. */
export interface RuntimeSandbox {
  readonly id: string;
  readonly state: "ready" | "notReady";
  /** 0 for the pod's first sandbox, incremented for each replacement. */
  readonly attempt: number;
  /** The pod's IP address, or "" if it has none yet. */
  readonly ip: string;
  /** Whether the sandbox uses the node's network (`hostNetwork: true`). */
  readonly hostNetwork: boolean;
}

/**
 * One container. An exited container never runs again: a restart creates a new container with the
 * same name.
 */
export interface RuntimeContainer {
  readonly id: string;
  readonly name: string;
  /** The sandbox in which the container was created. */
  readonly sandboxId: string;
  /** `unknown`: the runtime cannot tell whether the container is still running. */
  readonly state: "created" | "running" | "exited" | "unknown";
  /** The exit code, if the container has exited. 0 means success. */
  readonly exitCode: number;
  /** The image name that the manifest had when this container was created. */
  readonly image: string;
  /** The id of the container's image. */
  readonly imageRef: string;
  /** The number of earlier containers with this name in the pod. */
  readonly restartCount: number;
  /** When the container started and exited, in ms. Each is 0 until that has happened. */
  readonly startedAt: number;
  readonly finishedAt: number;
}

export interface RuntimeStatus {
  /** Newest first. */
  readonly sandboxes: readonly RuntimeSandbox[];
  /** Newest first. */
  readonly containers: readonly RuntimeContainer[];
}

/** Returns the newest container with this name, even if its sandbox is gone. */
export function newestContainer(
  { containers }: RuntimeStatus,
  name: string,
): RuntimeContainer | undefined {
  return containers.find((container) => container.name === name);
}

/** Returns the newest container with this name in the pod's current sandbox. */
export function currentContainer(
  { sandboxes: [sandbox], containers }: RuntimeStatus,
  name: string,
): RuntimeContainer | undefined {
  if (sandbox?.state !== "ready") return undefined;
  return containers.find(
    (container) => container.name === name && container.sandboxId === sandbox.id,
  );
}
