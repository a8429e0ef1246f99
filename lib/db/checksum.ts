import { hash } from "node:crypto";
import type { Value } from "./session";

/**
 * Counts and hashes a table's rows. The order of rows and columns does not matter, since it differs
 * between databases.
 */
export class TableChecksum {
  rows = 0;
  #sum = 0n;
  readonly #order: readonly number[];

  constructor(columns: readonly string[]) {
    this.#order = columns.toSorted().map((name) => columns.indexOf(name));
  }

  add(row: readonly Value[]): void {
    const values = this.#order.map((index) => row[index]);
    this.rows += 1;
    this.#sum += hash("sha256", JSON.stringify(values), "buffer").readBigUInt64BE();
  }

  get checksum(): string {
    return BigInt.asUintN(64, this.#sum).toString(16).padStart(16, "0");
  }
}
