import type { Disk } from "@reconcile/api";

/** Adds a deposit to the account, once for each id, and returns the balance. */
export function deposit(disk: Disk, id: string, amount: number): number {
  throw new Error("not written yet: deposit");
}
