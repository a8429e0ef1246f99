import type { Lease, LeaseSpec, ResourceInterface } from "@reconcile/api";
import type { ResourceLock } from "./config";

export interface LeaseLockConfig {
  /** A client for the Leases in one namespace. */
  readonly client: Pick<ResourceInterface<Lease>, "get" | "create" | "update">;
  /** The name of the Lease object, such as `kube-scheduler`. */
  readonly name: string;
  readonly identity: string;
}

/** Stage 2. A lock backed by a Lease object. */
export class LeaseLock implements ResourceLock {
  readonly identity: string;
  readonly #config: LeaseLockConfig;

  constructor(config: LeaseLockConfig) {
    this.identity = config.identity;
    this.#config = config;
  }

  /** Fetches the Lease and returns its `spec`. */
  async get(): Promise<LeaseSpec> {
    throw new Error("not written yet: LeaseLock.get");
  }

  /** Creates the Lease object. */
  async create(record: LeaseSpec): Promise<void> {
    throw new Error("not written yet: LeaseLock.create");
  }

  /** Replaces the `spec`, but only if nobody else has changed the object. */
  async update(record: LeaseSpec): Promise<void> {
    throw new Error("not written yet: LeaseLock.update");
  }
}
