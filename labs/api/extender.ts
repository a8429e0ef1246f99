// What kube-scheduler and an extender say to each other (k8s.io/kube-scheduler/extender/v1); the names are those of the JSON.
import type { List } from "./kubernetes/meta";
import type { Node } from "./kubernetes/node";
import type { Pod } from "./kubernetes/pod";

/**
 * The body of a filter or prioritize request. `nodeCacheCapable` decides which of the two lists it
 * has.
 */
export interface ExtenderArgs {
  readonly Pod: Pod;
  readonly Nodes?: List<Node>;
  readonly NodeNames?: readonly string[];
}

/** The response to a filter request. */
export interface ExtenderFilterResult {
  readonly Nodes?: List<Node>;
  readonly NodeNames?: readonly string[];
  /** Maps each rejected node to a reason. Preemption may help on these nodes. */
  readonly FailedNodes?: Readonly<Record<string, string>>;
  /** Like `FailedNodes`, but preemption would not help. It takes precedence over `FailedNodes`. */
  readonly FailedAndUnresolvableNodes?: Readonly<Record<string, string>>;
  /** An error message, or empty if there was no error. */
  readonly Error?: string;
}

/** One item in the response to a prioritize request. */
export interface HostPriority {
  readonly Host: string;
  /** 0 to 10. */
  readonly Score: number;
}

/** An extender in the scheduler's configuration. */
export interface ExtenderConfig {
  /** Such as `http://gpu/scheduler`; a request goes to `urlPrefix/verb`. */
  readonly urlPrefix: string;
  /** Absent: the extender does not filter. */
  readonly filterVerb?: string;
  /** Absent: the extender does not prioritize. */
  readonly prioritizeVerb?: string;
  /** How much its scores count. */
  readonly weight?: number;
  /** If the extender has its own node cache, it is sent only node names. */
  readonly nodeCacheCapable?: boolean;
  /** Whether scheduling may continue without the extender when it is down. */
  readonly ignorable?: boolean;
  /**
   * The extender is called only for pods that request one of these resources. If absent, it is
   * called for all pods.
   */
  readonly managedResources?: readonly string[];
}
