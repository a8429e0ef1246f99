import { deviceId, uidOf, versionOf } from "./objects";
import type { ResourceClaim } from "./resources";

/** Returns the IDs of the devices that are allocated to these claims. */
export function takenDevices(claims: readonly ResourceClaim[]): Set<string> {
  const results = claims.flatMap(({ status }) => status?.allocation?.devices.results ?? []);
  return new Set(results.map(({ driver, pool, device }) => deviceId(driver, pool, device)));
}

/** Remembers the scheduler's allocations until its cache shows them. */
export class Ledger {
  /** An entry applies until the cached claim's resourceVersion reaches `until`. */
  readonly #entries = new Map<string, { claim: ResourceClaim; until: number }>();

  /** The scheduler has chosen devices. `claim` is a copy of the cached claim, with the allocation. */
  assume(claim: ResourceClaim): void {
    this.#entries.set(uidOf(claim), { claim, until: Infinity });
  }

  /** The allocation was written. `claim` is the API server's response. */
  confirm(claim: ResourceClaim): void {
    this.#entries.set(uidOf(claim), { claim, until: versionOf(claim) });
  }

  /** The assumed allocation will not be written. */
  forget(claim: ResourceClaim): void {
    this.#entries.delete(uidOf(claim));
  }

  /** Returns the best known version of each claim in the cache. */
  current(cached: readonly ResourceClaim[]): ResourceClaim[] {
    const versions = new Map(cached.map((claim) => [uidOf(claim), versionOf(claim)]));
    for (const [uid, { until }] of this.#entries)
      if ((versions.get(uid) ?? Infinity) >= until) this.#entries.delete(uid);
    return cached.map((claim) => this.#entries.get(uidOf(claim))?.claim ?? claim);
  }
}
