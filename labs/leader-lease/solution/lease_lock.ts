import type { Lease, LeaseSpec, ResourceInterface } from "@reconcile/api";
import type { ResourceLock } from "./config";

export interface LeaseLockConfig {
  /** A client for the Leases in one namespace. */
  readonly client: Pick<ResourceInterface<Lease>, "get" | "create" | "update">;
  /** The name of the Lease object, such as `kube-scheduler`. */
  readonly name: string;
  readonly identity: string;
}

/**
 * A lock that is stored in a Lease object (resourcelock/leaselock.go). Events and custom labels are
 * omitted.
 */
export class LeaseLock implements ResourceLock {
  readonly identity: string;
  readonly #config: LeaseLockConfig;
  /**
   * The Lease from the last response. An update sends its resourceVersion, so it fails if another
   * write came first.
   */
  #lease: Lease | undefined;

  constructor(config: LeaseLockConfig) {
    this.identity = config.identity;
    this.#config = config;
  }

  async get(): Promise<LeaseSpec> {
    this.#lease = await this.#config.client.get(this.#config.name);
    return this.#lease.spec ?? {};
  }

  async create(record: LeaseSpec): Promise<void> {
    const { client, name } = this.#config;
    this.#lease = await client.create({ metadata: { name }, spec: record });
  }

  async update(record: LeaseSpec): Promise<void> {
    if (this.#lease === undefined) throw new Error("call get or create first");
    this.#lease = await this.#config.client.update({ ...this.#lease, spec: record });
  }
}
