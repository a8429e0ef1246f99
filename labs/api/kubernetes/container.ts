// core/v1: containers, their probes and their states.
import type { IntOrString, ResourceList } from "./meta";

/** One container of a pod. */
export interface Container {
  name: string;
  image?: string;
  /** Defaults to `Always` for the tag `latest`, and to `IfNotPresent` otherwise. */
  imagePullPolicy?: "Always" | "Never" | "IfNotPresent";
  /** Overrides the image's entrypoint. */
  command?: string[];
  args?: string[];
  workingDir?: string;
  ports?: ContainerPort[];
  env?: EnvVar[];
  envFrom?: EnvFromSource[];
  resources?: ResourceRequirements;
  resizePolicy?: ContainerResizePolicy[];
  /**
   * Overrides the pod's policy. `Always` makes an init container a sidecar, which keeps running
   * alongside the containers.
   */
  restartPolicy?: "Always" | "OnFailure" | "Never";
  /**
   * Checked before `restartPolicy`, which must also be set. The first rule that matches the exit
   * code applies.
   */
  restartPolicyRules?: ContainerRestartRule[];
  volumeMounts?: VolumeMount[];
  volumeDevices?: VolumeDevice[];
  /** Restarts the container when it fails. */
  livenessProbe?: Probe;
  /** While this probe fails, the pod gets no traffic from its Services. */
  readinessProbe?: Probe;
  /** The other probes do not run until this one has succeeded. */
  startupProbe?: Probe;
  lifecycle?: Lifecycle;
  securityContext?: SecurityContext;
  terminationMessagePath?: string;
  terminationMessagePolicy?: "File" | "FallbackToLogsOnError";
  stdin?: boolean;
  stdinOnce?: boolean;
  tty?: boolean;
}

/** The action to take when a container exits with certain codes. */
export interface ContainerRestartRule {
  /** `Restart`, `RestartAllContainers`. */
  action: string;
  exitCodes?: ContainerRestartRuleOnExitCodes;
}

export interface ContainerRestartRuleOnExitCodes {
  /** `In` or `NotIn`. */
  operator: string;
  values?: number[];
}

/**
 * A container that is added to a running pod for debugging (`kubectl debug`). It is never
 * restarted.
 */
export interface EphemeralContainer extends Container {
  /** The container whose processes it sees. */
  targetContainerName?: string;
}

/** A port that a container listens on. */
export interface ContainerPort {
  name?: string;
  containerPort: number;
  /**
   * A port on the node that forwards to this one. Only one pod per node and IP address can use it.
   */
  hostPort?: number;
  hostIP?: string;
  /** Defaults to `TCP`. */
  protocol?: Protocol;
}

export type Protocol = "TCP" | "UDP" | "SCTP";

/** An environment variable. */
export interface EnvVar {
  name: string;
  value?: string;
  valueFrom?: EnvVarSource;
}

export interface EnvVarSource {
  fieldRef?: { apiVersion?: string; fieldPath: string };
  resourceFieldRef?: { containerName?: string; resource: string; divisor?: string };
  configMapKeyRef?: KeySelector;
  secretKeyRef?: KeySelector;
}

/** A key of a ConfigMap or Secret. */
export interface KeySelector {
  name?: string;
  key: string;
  optional?: boolean;
}

export interface EnvFromSource {
  prefix?: string;
  configMapRef?: { name?: string; optional?: boolean };
  secretRef?: { name?: string; optional?: boolean };
}

/** The resources reserved for a container (requests), and the most it may use (limits). */
export interface ResourceRequirements {
  requests?: ResourceList;
  limits?: ResourceList;
  claims?: { name: string; request?: string }[];
}

/** Whether a resize of a running container's resource restarts it. */
export interface ContainerResizePolicy {
  resourceName: string;
  restartPolicy: string;
}

export interface VolumeMount {
  /** The name of one of the pod's volumes. */
  name: string;
  mountPath: string;
  readOnly?: boolean;
  subPath?: string;
  subPathExpr?: string;
  mountPropagation?: "None" | "HostToContainer" | "Bidirectional";
}

export interface VolumeDevice {
  name: string;
  devicePath: string;
}

/**
 * A health check that the kubelet runs periodically. One of `exec`, `httpGet`, `tcpSocket` and
 * `grpc` is set.
 */
export interface Probe extends ProbeHandler {
  initialDelaySeconds?: number;
  /** Defaults to 1. */
  timeoutSeconds?: number;
  /** Defaults to 10. */
  periodSeconds?: number;
  /** The number of consecutive successes needed after a failure. Defaults to 1. */
  successThreshold?: number;
  /** The number of consecutive failures after which the probe has failed. Defaults to 3. */
  failureThreshold?: number;
  /** Overrides the pod's grace period when this probe kills the container. */
  terminationGracePeriodSeconds?: number;
}

export interface ProbeHandler {
  exec?: ExecAction;
  httpGet?: HTTPGetAction;
  tcpSocket?: TCPSocketAction;
  grpc?: { port: number; service?: string };
}

export interface ExecAction {
  command?: string[];
}

export interface HTTPGetAction {
  path?: string;
  port: IntOrString;
  host?: string;
  scheme?: "HTTP" | "HTTPS";
  httpHeaders?: { name: string; value: string }[];
}

export interface TCPSocketAction {
  port: IntOrString;
  host?: string;
}

/** Hooks that run right after a container starts and right before it stops. */
export interface Lifecycle {
  postStart?: LifecycleHandler;
  /** Counts against the grace period. */
  preStop?: LifecycleHandler;
  stopSignal?: string;
}

export interface LifecycleHandler {
  exec?: ExecAction;
  httpGet?: HTTPGetAction;
  tcpSocket?: TCPSocketAction;
  sleep?: { seconds: number };
}

export interface SecurityContext {
  privileged?: boolean;
  allowPrivilegeEscalation?: boolean;
  readOnlyRootFilesystem?: boolean;
  runAsNonRoot?: boolean;
  runAsUser?: number;
  runAsGroup?: number;
  capabilities?: { add?: string[]; drop?: string[] };
}

/** A container's observed state. */
export interface ContainerStatus {
  name: string;
  state?: ContainerState;
  /** The state before the latest restart. */
  lastState?: ContainerState;
  /** Its readiness probe succeeds, or it has none and is running. */
  ready: boolean;
  /** Its startup probe has succeeded. */
  started?: boolean;
  restartCount: number;
  image: string;
  imageID: string;
  /** `containerd://…`. */
  containerID?: string;
  /** The resources actually in effect. During a resize, they lag behind the spec. */
  resources?: ResourceRequirements;
  allocatedResources?: ResourceList;
}

/** At most one of the three is set. If none is, the container is waiting. */
export interface ContainerState {
  waiting?: ContainerStateWaiting;
  running?: ContainerStateRunning;
  terminated?: ContainerStateTerminated;
}

export interface ContainerStateWaiting {
  /** `ContainerCreating`, `CrashLoopBackOff`, `ImagePullBackOff`, `ErrImagePull`, … */
  reason?: string;
  message?: string;
}

export interface ContainerStateRunning {
  startedAt?: string;
}

export interface ContainerStateTerminated {
  /** 128 + n if it was killed by signal n. For example, 137 is SIGKILL. */
  exitCode: number;
  signal?: number;
  /** `Completed`, `Error`, `OOMKilled`, … */
  reason?: string;
  message?: string;
  startedAt?: string;
  finishedAt?: string;
  containerID?: string;
}
