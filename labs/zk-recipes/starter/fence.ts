import type { Disk } from "@reconcile/api";

/** Stage 8. Guards the storage that the lock protects, by checking each request's fencing token. */
export class Fence {
  readonly #disk: Disk;

  /** @param disk the storage's own disk: the storage may crash at any time */
  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Whether a request with this token may pass. */
  admit(token: number): boolean {
    throw new Error("not written yet: Fence.admit");
  }
}
