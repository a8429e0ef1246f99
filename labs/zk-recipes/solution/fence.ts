import type { Disk } from "@reconcile/api";

/**
 * Guards the storage that the lock protects. It rejects a token that is lower than one it has seen,
 * because the lock has then passed to another client.
 */
export class Fence {
  readonly #disk: Disk;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  admit(token: number): boolean {
    const highest = Number(this.#disk.read("fence") ?? 0);
    if (token < highest) return false;
    this.#disk.write("fence", token);
    this.#disk.sync();
    return true;
  }
}
