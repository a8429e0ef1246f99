/**
 * The fuel limit for a given cost of the reference. It allows slow solutions but stops endless
 * loops.
 */
export function fuelLimit(reference: number): number {
  return Math.max(2_000, 10 * reference);
}
