import type { PatchType } from "@reconcile/api";
import type { Chart, Values } from "./chart";

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { name: string; namespace?: string; annotations?: Record<string, string> };
  readonly [field: string]: unknown;
}

/** An object's identity: API group, kind, namespace and name. */
export function keyOf({ apiVersion, kind, metadata }: Manifest): string {
  return [
    apiVersion.replace(/\/?[^/]*$/, ""),
    kind,
    metadata.namespace ?? "default",
    metadata.name,
  ].join("/");
}

/** Whether the object has the annotation `helm.sh/resource-policy: keep`. */
export function isKept({ metadata }: Manifest): boolean {
  return metadata.annotations?.["helm.sh/resource-policy"] === "keep";
}

export interface Hook {
  readonly object: Manifest;
  readonly events: readonly string[];
  readonly weight: number;
  readonly deletePolicies: readonly string[];
}

/** The cluster. As in Go, each call blocks until it is done. It throws if it fails. */
export interface Kube {
  /** The live version of the object, if there is one. */
  get(object: Manifest): Manifest | undefined;
  /** Throws if the object already exists. */
  create(object: Manifest): void;
  patch(object: Manifest, type: PatchType, patch: object): void;
  /** Does nothing if the object doesn't exist. */
  delete(object: Manifest): void;
  /** Waits until the objects are ready, or for a hook, until it has finished. */
  wait(objects: readonly Manifest[]): void;
  waitForDelete(objects: readonly Manifest[]): void;
}

/** The contents of one revision. */
export interface Contents {
  readonly chart: Chart;
  /** Only the user's values, without the chart's defaults. */
  readonly values: Values;
  readonly objects: readonly Manifest[];
  readonly hooks: readonly Hook[];
}

export type Status =
  | `pending-${"install" | "upgrade" | "rollback"}`
  | "deployed"
  | "failed"
  | "superseded"
  | "uninstalling"
  | "uninstalled";

export interface Revision extends Contents {
  readonly number: number;
  readonly status: Status;
}

/** The revisions of one release. Helm stores each in a Secret. */
export class History {
  #revisions: readonly Revision[] = [];

  /** The revisions with one of these statuses, or all if you name none. Oldest first. */
  list(...statuses: Status[]): Revision[] {
    return this.#revisions.filter(
      ({ status }) => statuses.length === 0 || statuses.includes(status),
    );
  }

  /** Stores a new revision. To stay within `maxHistory`, drops the oldest ones, but never the last deployed one. */
  create(revision: Revision, maxHistory = 0): void {
    if (this.#revisions.some(({ number }) => number === revision.number))
      throw new Error(`revision ${revision.number} already exists`);
    const deployed = this.list("deployed").at(-1);
    const excess = maxHistory > 0 ? Math.max(0, this.#revisions.length + 1 - maxHistory) : 0;
    const dropped = this.#revisions.filter((old) => old !== deployed).slice(0, excess);
    this.#revisions = [...this.#revisions.filter((old) => !dropped.includes(old)), { ...revision }];
  }

  setStatus(number: number, status: Status): void {
    this.#revisions = this.#revisions.map((old) =>
      old.number === number ? { ...old, status } : old,
    );
  }

  purge(): void {
    this.#revisions = [];
  }
}

export interface Release {
  readonly name: string;
  readonly kube: Kube;
  readonly history: History;
}

/** `--reset-values`, `--reuse-values`, `--reset-then-reuse-values`, or none of them. */
export type ValuesMode = "reset" | "reuse" | "resetThenReuse" | "default";

export interface Options {
  readonly dryRun?: boolean;
  readonly rollbackOnFailure?: boolean;
  readonly maxHistory?: number;
  readonly valuesMode?: ValuesMode;
  /** The revision to roll back to. */
  readonly to?: number;
  readonly replace?: boolean;
  readonly keepHistory?: boolean;
  readonly ignoreNotFound?: boolean;
}

const messages = {
  nameInUse: "cannot reuse a name that is still in use",
  noDeployedRelease: "the release has no deployed revision",
  inProgress: "another operation (install/upgrade/rollback) is in progress",
  notFound: "release not found",
  noSuchRevision: "the release has no such revision",
  badRevision: "invalid release revision",
  alreadyUninstalled: "the release is already deleted",
  failed: "the operation failed",
  failedAndUndone: "the operation failed and has been undone",
  failedAndNotUndone: "the operation failed and could not be undone",
};

export class ReleaseError extends Error {
  readonly code: keyof typeof messages;

  constructor(code: keyof typeof messages, cause?: unknown) {
    super(messages[code] + (cause instanceof Error ? `: ${cause.message}` : ""), { cause });
    this.code = code;
  }
}

/** Runs `undo` after a failure. Returns the error to throw: `failedAndUndone`, or `failedAndNotUndone` if `undo` throws. */
export function tryToUndo(cause: unknown, undo: () => void): ReleaseError {
  try {
    undo();
    return new ReleaseError("failedAndUndone", cause);
  } catch (error) {
    return new ReleaseError("failedAndNotUndone", error);
  }
}
