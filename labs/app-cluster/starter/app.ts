import type {
  Clock,
  ConfigMap,
  Deployment,
  Job,
  Random,
  ResourceInterface,
  Service,
  StatefulSet,
} from "@reconcile/api";

export interface Process {
  readonly name: string;
  readonly image: string;
  /** The port that the process listens on, if any. */
  readonly port?: number;
  /** Whether clients outside the cluster connect to the process's port. */
  readonly public?: boolean;
  /** The number of replicas to run. The default is 1. */
  readonly replicas?: number;
  /** The processes that must be ready (or, for one-time tasks, finished) before this one starts. */
  readonly dependsOn?: readonly string[];
  /** The process's config files, keyed by file name. */
  readonly config?: Readonly<Record<string, string>>;
  /** A directory that must survive restarts. */
  readonly data?: { readonly path: string; readonly size: string };
  /**
   * Whether the process is a one-time task, such as a migration. Such a process has no port, data
   * or replicas.
   */
  readonly once?: boolean;
  /** Whether the process's work must never be duplicated, as with a timer that sends reminders. */
  readonly exclusive?: boolean;
  /**
   * Whether the process's replicas coordinate with each other, by replicating data or electing a
   * leader.
   */
  readonly coordinated?: boolean;
}

export interface App {
  readonly name: string;
  readonly processes: readonly Process[];
}

export type Workload =
  | (Deployment & { apiVersion: "apps/v1"; kind: "Deployment" })
  | (StatefulSet & { apiVersion: "apps/v1"; kind: "StatefulSet" })
  | (Job & { apiVersion: "batch/v1"; kind: "Job" });

export type Manifest =
  | Workload
  | (Service & { apiVersion: "v1"; kind: "Service" })
  | (ConfigMap & { apiVersion: "v1"; kind: "ConfigMap" });

export interface Cluster {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns a client for this kind, in the application's namespace. */
  client(kind: Manifest["kind"]): ResourceInterface<Manifest>;
}

export type ErrorCode =
  "duplicate" | "unknown-dependency" | "cycle" | "unsafe-replicas" | "job-failed" | "timeout";

/** The reason that an application can't be planned or installed, and the names involved. */
export class AppError extends Error {
  readonly code: ErrorCode;
  readonly names: readonly string[];

  constructor(code: ErrorCode, names: readonly string[]) {
    super(`${code}: ${[...names].sort().join(", ")}`);
    this.code = code;
    this.names = names;
  }
}

/** Returns the labels that identify one process's pods. */
export function labelsOf(app: App, process: Process): Record<string, string> {
  return { "app.kubernetes.io/instance": app.name, "app.kubernetes.io/name": process.name };
}

/** Returns a short digest of a JSON value. It is safe to use in an object's name. */
export function checksum(value: object): string {
  let hash = 0x811c9dc5;
  for (const character of JSON.stringify(value))
    hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0).toString(36);
}
