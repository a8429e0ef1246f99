/** What is recorded while the cluster runs. A revision of etcd is also the `resourceVersion` of the version that it stored. */
import type { SchedulingAttempt } from "@/cluster/basics/client/probe";
import type { Replacements } from "../linker/link";
import type { RequestOutcome, Target } from "@/cluster/basics/protocols/client";

/** `mission` runs the commands that a student does not see. `client` is a real program on the gateway's port. */
export type Actor = "you" | "mission" | "client";

/** One run of a command. */
export interface Origin {
  readonly actor: Actor;
  readonly command: string;
}

export interface Moment {
  readonly time: number;
  /** etcd's revision at that time. */
  readonly revision: number;
}

/** One call of a controller's `reconcile`. */
export interface Task extends Moment {
  readonly controller: string;
  /** The version of the object that it reconciled. */
  subject?: number | undefined;
  readonly reads: number[];
  /** Whether it read more objects than are kept. */
  isPartial: boolean;
  readonly writes: number[];
}

export interface Request extends Moment {
  readonly process: string;
  readonly controller?: string | undefined;
  readonly origin?: Origin | undefined;
  readonly task?: Task | undefined;
  readonly method: string;
  /** Only the requests of commands and real clients keep it. */
  readonly url?: string;
  readonly target: ApiTarget;
  /** The version of the target in the sender's cache, for a sender that has no task. */
  readonly cached?: number | undefined;
  readonly stack?: string | undefined;
  /** The code that the sender ran in place of the references. The stack's positions refer to it. */
  readonly replacements?: Replacements;
}

export interface ApiTarget {
  /** Such as `pods` or `apps/deployments`. */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
}

/** A request to the API server with its outcome. */
export interface Exchange {
  readonly request: Request;
  readonly endedAt: number;
  /** Undefined if no response came. */
  readonly status: number | undefined;
  /** The body of an error, or why no response came. */
  readonly error: string | undefined;
  readonly body?: string | undefined;
  /** The user and the groups of `--as` and `--as-group`. */
  readonly user?: string | undefined;
  readonly groups?: string | undefined;
  readonly flowSchemaUid?: string | undefined;
  readonly priorityLevelUid?: string | undefined;
  /** The latest lists that pods had received from the API server when it ended. */
  readonly lists?: readonly PodRequest[] | undefined;
}

/** A request that a pod has sent, without its response. */
export interface PodRequest {
  readonly time: number;
  /** The pod's uid. */
  readonly from: string;
  readonly target: Target;
  /** The size of the response. */
  readonly bytes: number;
}

/** An HTTP request to a Service or a pod. */
export interface Visit extends Moment, RequestOutcome, Pick<Exchange, "lists"> {
  /** For a pod's request that succeeded: the same request, if it had failed shortly before. */
  readonly lastFailure?: Visit | undefined;
}

export const hasFailed = ({ reply }: RequestOutcome): boolean =>
  !!reply.failure || reply.status >= 400;

export const isSlow = ({ reply }: RequestOutcome): boolean => !reply.failure && !!reply.delay;

export interface Version extends Moment {
  readonly tracked: TrackedObject;
  /** The stored JSON. Undefined for the object's removal. */
  readonly text: string | undefined;
  /** The revision of the version before it, or 0 for the first. */
  readonly follows: number;
  /** The requests whose responses reported this version. Usually there is exactly one. */
  readonly requests: Request[];
}

/** An Event about an object, as its component reported it. Repeats only raise the count. */
export interface Note extends Moment {
  readonly component: string;
  readonly isWarning: boolean;
  readonly reason: string;
  readonly message: string;
  lastTime: number;
  count: number;
}

export interface Decision extends Moment, Omit<SchedulingAttempt, "pod"> {
  /** The version of the pod that the scheduler had. */
  readonly podVersion: number;
}

/** One object, from its creation to its removal. Another one may have its name later. */
export interface TrackedObject extends Omit<ApiTarget, "subresource"> {
  readonly kind: string;
  readonly uid: string;
  /** Oldest first, and never empty. */
  readonly versions: Version[];
  notes?: Note[];
  /** For a pod: the scheduler's latest attempt. */
  decision?: Decision;
  /** The latest write that was refused while a controller reconciled this object, unless a later one of its kind succeeded. */
  refusal?: Exchange | undefined;
}

export interface InjectedFault {
  readonly kind: string;
  readonly target: string;
  /** The processes that it affects. */
  readonly processes: readonly string[];
  readonly origin: Origin | undefined;
  readonly time: number;
  endedAt?: number;
}
