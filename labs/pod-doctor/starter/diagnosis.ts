import type { ContainerStatus, Event } from "@reconcile/api";

/**
 * A root cause. `none` means healthy; `unknown` means that something is wrong and no rule
 * explains it.
 */
export type Cause =
  | `image.${"notFound" | "noAccess" | "badName" | "neverPull" | "platform"}`
  | `image.${"registryUnreachable" | "rateLimited"}`
  | `config.${"secretMissing" | "configMapMissing" | "keyMissing" | "runAsRoot"}`
  | `command.${"notFound" | "notExecutable"}`
  | `app.${"error" | "finished" | "outOfMemory" | "killed" | "liveness" | "readiness" | "hook"}`
  | `schedule.${"cpu" | "memory" | "resource" | "podLimit" | "hostPort" | "gated"}`
  | `schedule.${"taint" | "selector" | "podAffinity" | "spread" | "cordoned"}`
  | `volume.${"claimMissing" | "claimUnbound" | "zone" | "attachedElsewhere" | "mountFailed"}`
  | `node.${"memory" | "disk" | "pids" | "lost" | "shutdown" | "full"}`
  | `pod.${"deadline" | "diskLimit" | "disrupted" | "starting" | "terminating"}`
  | "network.setup"
  | "quota.exceeded"
  | "unknown"
  | "none";

export interface Diagnosis {
  readonly cause: Cause;
  /** The container at fault, if there is one. */
  readonly container?: string | undefined;
  /** The thing to fix: an image, Secret, PersistentVolumeClaim, taint, command or volume. */
  readonly object?: string | undefined;
  /** The text that supports the diagnosis, in the cluster's own words. */
  readonly evidence: string;
}

/** Everything known about one container. */
export interface Clues {
  readonly status: ContainerStatus;
  /** The image that the pod's spec asks for. */
  readonly image: string;
  /** Events about this container or the whole pod, oldest first. */
  readonly events: readonly Event[];
  /** The log of the container's most recent terminated run, or an empty string. */
  readonly log: string;
  /** True for a server or a sidecar, false for a container that is meant to finish. */
  readonly longRunning: boolean;
}

/** A pod, or a controller that can't create pods. */
export interface Affected {
  /** `shop/web-1` for a pod, `shop/ReplicaSet/web` for a controller. */
  readonly name: string;
  readonly diagnosis: Diagnosis;
}

/** One problem, and everything it affects. */
export interface Finding {
  readonly cause: Cause;
  readonly object?: string | undefined;
  readonly affected: readonly Affected[];
  /** Set if two or more pods are affected and all of them are on this node. */
  readonly node?: string | undefined;
}
