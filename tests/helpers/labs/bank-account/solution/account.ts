import type { Disk } from "@reconcile/api";

/** Adds a deposit to the account, once for each id, and returns the balance. */
export function deposit(disk: Disk, id: string, amount: number): number {
  const balance = Number(disk.read("balance") ?? 0);
  if (disk.read(`seen/${id}`)) return balance;
  disk.write("balance", balance + amount);
  disk.write(`seen/${id}`, true);
  disk.sync();
  return balance + amount;
}
