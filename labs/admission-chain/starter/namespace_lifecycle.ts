import { newForbidden, newNotFound, StatusError } from "@reconcile/api";
import type {
  AdmissionAttributes,
  AdmissionOperation,
  AdmissionPlugin,
  Clock,
  Namespace,
} from "@reconcile/api";
import type { NamespaceLister } from "./config";

const immortal = ["default", "kube-system", "kube-public"];

/**
 * How long to wait, in ms, for a newly created namespace to appear in the lister (the local cache
 * of namespaces).
 */
const missingNamespaceWait = 50;
/**
 * How long to remember that a namespace was deleted, in ms. During this time the lister may still
 * report it as active.
 */
const forceLiveLookupTTL = 30_000;
const maxLiveLookups = 100;

/** Reads namespaces directly from storage, bypassing the lister, which may be stale. */
export interface LiveNamespaces {
  readonly clock: Clock;
  /** Returns the stored namespace, or undefined if it does not exist. */
  get(name: string): Promise<Namespace | undefined>;
}

/**
 * Rejects new objects in a namespace that is missing or terminating, and protects system namespaces
 * from deletion (apiserver pkg/admission/plugin/namespace/lifecycle). It mutates nothing, but runs
 * in the mutating phase so that such requests are rejected early.
 */
export class NamespaceLifecycle implements AdmissionPlugin {
  readonly name = "NamespaceLifecycle";
  readonly #namespaces: NamespaceLister;
  readonly #live: LiveNamespaces | undefined;
  /**
   * Maps each recently deleted namespace to a deadline. Until then, the lister is not trusted if it
   * reports the namespace as active.
   */
  readonly #forceLiveLookup = new Map<string, number>();

  /** @param live used when the lister may be stale; if omitted, the lister is always trusted */
  constructor(namespaces: NamespaceLister, live?: LiveNamespaces) {
    this.#namespaces = namespaces;
    this.#live = live;
  }

  handles(operation: AdmissionOperation): boolean {
    return operation !== "CONNECT";
  }

  async admit(attributes: AdmissionAttributes): Promise<void> {
    const { operation, kind, resource, namespace, name } = attributes;
    if (kind.group === "" && kind.kind === "Namespace") {
      if (operation !== "DELETE") return;
      if (immortal.includes(name))
        throw newForbidden(resource, name, "this namespace may not be deleted");
      this.#noteDeletion(name);
      return;
    }
    if (namespace === "" || operation !== "CREATE") return;
    const found = await this.#find(namespace);
    if (found === undefined) throw newNotFound({ group: "", resource: "namespaces" }, namespace);
    if (found.status?.phase === "Terminating") throw terminating(attributes);
  }

  /** Returns the namespace from the lister, or from storage if the lister may be stale. */
  async #find(name: string): Promise<Namespace | undefined> {
    const found = this.#namespaces.get(name);
    if (this.#live === undefined) return found;
    if (found === undefined) await this.#live.clock.sleep(missingNamespaceWait);
    const later = found ?? this.#namespaces.get(name);
    const outdated =
      later?.status?.phase === "Active" &&
      (this.#forceLiveLookup.get(name) ?? 0) > this.#live.clock.now();
    return later === undefined || outdated ? this.#live.get(name) : later;
  }

  #noteDeletion(name: string): void {
    if (this.#live === undefined) return;
    this.#forceLiveLookup.delete(name);
    this.#forceLiveLookup.set(name, this.#live.clock.now() + forceLiveLookupTTL);
    const [oldest] = this.#forceLiveLookup.keys();
    if (this.#forceLiveLookup.size > maxLiveLookups && oldest !== undefined)
      this.#forceLiveLookup.delete(oldest);
  }
}

/** The error's cause tells controllers not to retry. */
function terminating({ resource, namespace, name, object }: AdmissionAttributes): StatusError {
  // If the name has not been generated yet, use its prefix.
  const named = name || object?.metadata?.generateName || "Unknown";
  const { status } = newForbidden(
    resource,
    named,
    `unable to create new content in namespace ${namespace} because it is being terminated`,
  );
  const cause = {
    reason: "NamespaceTerminating",
    message: `namespace ${namespace} is being terminated`,
    field: "metadata.namespace",
  };
  return new StatusError({ ...status, details: { ...status.details, causes: [cause] } });
}
