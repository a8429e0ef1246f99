import type { Etcd, EtcdEvent, LeaseStatus, PutRequest, Timer } from "@reconcile/api";
import { etcdError } from "./errors";
import { WatchableStore } from "./watch";

/** The maximum TTL, in milliseconds. */
const maxLeaseTTL = 9_000_000_000_000;

/** A lease that has not expired. Times are in milliseconds. */
export interface Lease {
  readonly ttl: number;
  readonly keys: Set<string>;
  expiresAt: number;
  timer: Timer;
}

/** Stage 14. A store with leases, the last part of etcd's API in this lab. */
export class LeaseStore extends WatchableStore implements Etcd {
  /** The leases by id. Keep this field's name so that the trace can show them. */
  readonly leaseMap = new Map<number, Lease>();

  grant(ttl: number, id?: number): number {
    throw new Error("not written yet: LeaseStore.grant");
  }

  revoke(id: number): void {
    throw new Error("not written yet: LeaseStore.revoke");
  }

  keepAliveOnce(id: number): void {
    throw new Error("not written yet: LeaseStore.keepAliveOnce");
  }

  timeToLive(id: number): LeaseStatus {
    throw new Error("not written yet: LeaseStore.timeToLive");
  }

  leases(): readonly number[] {
    throw new Error("not written yet: LeaseStore.leases");
  }

  protected override checkPut(request: PutRequest): void {
    super.checkPut(request);
  }

  protected override committed(events: readonly EtcdEvent[]): void {
    super.committed(events);
  }
}
