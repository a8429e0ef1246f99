import {
  CNIError,
  compareIPs,
  isIPv6,
  nextIP,
  parseCIDR,
  previousIP,
  subnetContains,
  type AddressRange,
  type CNIAddress,
} from "@reconcile/api";

/** A range with all its defaults filled in. */
export type CompleteRange = Required<AddressRange>;

/** Stage 1. Fills in a range's defaults. Throws if the range is invalid. */
export function completeRange(range: AddressRange): CompleteRange {
  throw new Error("not written yet: completeRange");
}

/**
 * Stage 1. Yields the addresses of a range set in the order in which they are tried. It starts
 * after the last allocated address, and wraps around.
 */
export function* candidates(
  ranges: readonly CompleteRange[],
  last?: string,
): Generator<CNIAddress> {
  throw new Error("not written yet: candidates");
}
