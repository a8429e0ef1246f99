import type { KeyRange } from "@reconcile/api";

/** Stage 4. Returns whether `key` is in the range. So far it ignores `rangeEnd`. */
export function contains(range: KeyRange, key: string): boolean {
  return key === range.key;
}
