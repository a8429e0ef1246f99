import type { KeyRange } from "@reconcile/api";

/** Whether the range contains `key`. */
export function contains({ key: first, rangeEnd = "" }: KeyRange, key: string): boolean {
  if (rangeEnd === "") return key === first;
  return key >= first && (rangeEnd === "\0" || key < rangeEnd);
}
