// The container runtime interface (k8s.io/cri-api): the calls by which the kubelet runs pods. Methods are those of the kubelet's client
// (pkg/apis/services.go), fields those of runtime/v1. Times are milliseconds. Where a name is taken by the Kubernetes API, `CRI` stands in front.
import type { ImageUser } from "./semantics/image-user";

/** Identifies a sandbox's pod. Two sandboxes on one node never have the same metadata. */
export interface PodSandboxMetadata {
  /** The pod's name. */
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  /** 0 for the pod's first sandbox, incremented for each replacement. */
  readonly attempt: number;
}

/** Whether a sandbox has its own network or uses the node's. */
export type NamespaceMode = "POD" | "NODE";

export interface PodSandboxConfig {
  readonly metadata: PodSandboxMetadata;
  /** `NODE` for pods with `hostNetwork: true`; `POD` if absent. */
  readonly linux?: {
    readonly securityContext: { readonly namespaceOptions: { readonly network: NamespaceMode } };
  };
  /** Labels for selecting sandboxes. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Other data to store with the sandbox. */
  readonly annotations?: Readonly<Record<string, string>>;
}

export type PodSandboxState = "SANDBOX_READY" | "SANDBOX_NOTREADY";

/** A sandbox, as returned in a list. */
export interface PodSandbox {
  readonly id: string;
  readonly metadata: PodSandboxMetadata;
  readonly state: PodSandboxState;
  readonly createdAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

export interface PodSandboxStatus extends PodSandbox {
  /** The pod's IP address, or "" after the network is torn down. */
  readonly network: { readonly ip: string };
  /** Defaults to `POD`. */
  readonly linux?: {
    readonly namespaces: { readonly options: { readonly network: NamespaceMode } };
  };
}

/** Every field that is given must match. */
export interface PodSandboxFilter {
  readonly id?: string;
  readonly state?: PodSandboxState;
  /** Matches only if all of these labels have these values. */
  readonly labelSelector?: Readonly<Record<string, string>>;
}

/**
 * Identifies a container within its pod. Two containers in one sandbox never have the same
 * metadata.
 */
export interface ContainerMetadata {
  readonly name: string;
  /** 0 at first, incremented for each restart. A restart always creates a new container. */
  readonly attempt: number;
}

export interface ImageSpec {
  /** A reference such as `nginx:1.29`, or an image's id. */
  readonly image: string;
}

export interface ContainerConfig {
  readonly metadata: ContainerMetadata;
  /** The image must be on the node: pull it first. */
  readonly image: ImageSpec;
  /** Replaces the image's `Entrypoint` and `Cmd`. */
  readonly command?: readonly string[];
  /** Replaces the image's `Cmd`. */
  readonly args?: readonly string[];
  readonly workingDir?: string;
  readonly envs?: readonly { readonly key: string; readonly value: string }[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

export type CRIContainerState =
  "CONTAINER_CREATED" | "CONTAINER_RUNNING" | "CONTAINER_EXITED" | "CONTAINER_UNKNOWN";

/** A container, as returned in a list (runtime/v1 `Container`). */
export interface CRIContainer {
  readonly id: string;
  readonly podSandboxId: string;
  readonly metadata: ContainerMetadata;
  readonly image: ImageSpec;
  /** The image's id. */
  readonly imageRef: string;
  readonly state: CRIContainerState;
  readonly createdAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** Runtime/v1 `ContainerStatus`. */
export interface CRIContainerStatus extends Omit<CRIContainer, "podSandboxId"> {
  /** 0 until it starts. */
  readonly startedAt: number;
  /** 0 until it exits. */
  readonly finishedAt: number;
  readonly exitCode: number;
}

/** Every field that is given must match. */
export interface ContainerFilter {
  readonly id?: string;
  readonly state?: CRIContainerState;
  readonly podSandboxId?: string;
  readonly labelSelector?: Readonly<Record<string, string>>;
}

/** An image on the node (runtime/v1 `Image`). */
export interface CRIImage extends ImageUser {
  readonly id: string;
  /** The names with tags under which it was pulled. */
  readonly repoTags: readonly string[];
  readonly repoDigests: readonly string[];
}

/**
 * The runtime's operations on sandboxes and containers, which the kubelet calls. Errors are
 * RpcErrors. The kubelet retries a call if it gets no response, so stopping and removing must be
 * idempotent.
 */
export interface RuntimeService {
  /**
   * Creates a pod's sandbox with its network, and returns its id once it is ready. The handler
   * comes from the pod's RuntimeClass and names the low-level runtime for its containers; "" is the
   * default.
   */
  runPodSandbox(config: PodSandboxConfig, runtimeHandler?: string): Promise<string>;
  /**
   * Kills everything in the sandbox and releases its network. Succeeds if the sandbox is already
   * stopped or does not exist.
   */
  stopPodSandbox(podSandboxId: string): Promise<void>;
  /** Removes the sandbox and all its containers, running or not. No error if there is no such sandbox. */
  removePodSandbox(podSandboxId: string): Promise<void>;
  /** Fails with `NOT_FOUND` if there is no such sandbox. */
  podSandboxStatus(podSandboxId: string): Promise<PodSandboxStatus>;
  listPodSandbox(filter?: PodSandboxFilter): Promise<PodSandbox[]>;

  /** Creates a container in a sandbox without starting it, and returns its id. */
  createContainer(
    podSandboxId: string,
    config: ContainerConfig,
    sandboxConfig: PodSandboxConfig,
  ): Promise<string>;
  /** Starts a container that was created. */
  startContainer(containerId: string): Promise<void>;
  /**
   * Asks the container to stop, and kills it after `timeout` ms. Succeeds if it has already exited
   * or does not exist.
   */
  stopContainer(containerId: string, timeout: number): Promise<void>;
  /** Removes a container, killing it first if it is running. Succeeds if it does not exist. */
  removeContainer(containerId: string): Promise<void>;
  /** All containers that match, whatever their state. */
  listContainers(filter?: ContainerFilter): Promise<CRIContainer[]>;
  /** Fails with `NOT_FOUND` if there is no such container. */
  containerStatus(containerId: string): Promise<CRIContainerStatus>;
}

/** The result of a command in a container. */
export interface ExecSyncResponse {
  readonly stdout: string;
  readonly stderr: string;
  /** 0 for success. A nonzero exit code is a normal result, not an error of the call. */
  readonly exitCode: number;
}

/** Runs commands in containers. Upstream this is a part of RuntimeService. */
export interface CommandRunner {
  /**
   * Runs a command in a running container, and resolves when it exits. After `timeout` ms the
   * command is killed, and the call fails with `DEADLINE_EXCEEDED`; 0 means no limit.
   */
  execSync(
    containerId: string,
    command: readonly string[],
    timeout: number,
  ): Promise<ExecSyncResponse>;
}

/** The runtime's operations on images, which the kubelet calls (upstream's ImageManagerService). */
export interface ImageService {
  listImages(): Promise<CRIImage[]>;
  /** Resolves to undefined if the image is not on the node. That is not an error. */
  imageStatus(image: ImageSpec): Promise<CRIImage | undefined>;
  /** Fetches the image from its registry and returns its id. */
  pullImage(image: ImageSpec): Promise<string>;
  /** Removes the image with all its names. No error if it is not there. */
  removeImage(image: ImageSpec): Promise<void>;
}

/** Gives sandboxes their network. A runtime calls its CNI plugins through this. */
export interface PodNetwork {
  /** Creates a network namespace with an address. */
  setUp(podSandboxId: string): Promise<{ readonly ip: string; readonly netns: string }>;
  /** Releases the namespace and the address. Succeeds if they are already released. */
  tearDown(podSandboxId: string): Promise<void>;
}
