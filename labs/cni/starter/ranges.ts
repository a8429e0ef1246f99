import {
  canonicalIP,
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

/** Given. Whether an address is in a range. */
function contains({ rangeStart, rangeEnd }: CompleteRange, ip: string): boolean {
  return compareIPs(rangeStart, ip) <= 0 && compareIPs(ip, rangeEnd) <= 0;
}

/**
 * Given. Yields the addresses from `from` to `to`, including both, but not the gateway. `from` must
 * not come after `to`.
 */
function* between({ subnet, gateway }: CompleteRange, from: string, to: string) {
  const { prefixLength } = parseCIDR(subnet);
  for (let ip = from; ; ip = nextIP(ip)) {
    if (ip !== gateway) yield { address: `${ip}/${prefixLength}`, gateway };
    if (ip === to) return;
  }
}

/** Given. Fills in a range's defaults. Throws if the range is invalid. */
export function completeRange(configured: AddressRange): CompleteRange {
  const range = withCanonicalIPs(configured);
  const { subnet } = range;
  const { ip, prefixLength, first, last } = parseCIDR(subnet);
  if (prefixLength > (isIPv6(first) ? 126 : 30))
    throw new CNIError(7, `the subnet ${subnet} is too small`);
  if (ip !== first) throw new CNIError(7, `${subnet} is no subnet; do you mean ${first}?`);
  const rangeStart = range.rangeStart ?? nextIP(first);
  const rangeEnd = range.rangeEnd ?? (isIPv6(first) ? last : previousIP(last));
  for (const end of [rangeStart, rangeEnd])
    if (!subnetContains(subnet, end)) throw new CNIError(7, `${end} is not in ${subnet}`);
  if (compareIPs(rangeStart, rangeEnd) > 0)
    throw new CNIError(7, `the range ${rangeStart}-${rangeEnd} is empty`);
  return { subnet, rangeStart, rangeEnd, gateway: range.gateway ?? nextIP(first) };
}

/**
 * Given. Converts the range's addresses to their canonical form, because they are compared as text
 * and an IPv6 address has many spellings.
 */
function withCanonicalIPs(range: AddressRange): AddressRange {
  const result = { ...range };
  for (const field of ["rangeStart", "rangeEnd", "gateway"] as const) {
    const ip = range[field];
    if (ip !== undefined) result[field] = canonicalIP(ip);
  }
  return result;
}
