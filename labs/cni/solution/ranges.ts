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

export type CompleteRange = Required<AddressRange>;

/**
 * Fills in a range's defaults, and throws if it is invalid (plugins,
 * host-local/backend/allocator/range.go, Canonicalize).
 */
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
 * Yields the addresses of a range set, starting after the last allocated address and wrapping
 * around (allocator.go, GetIter and Next). A released address is therefore reused as late as
 * possible.
 */
export function* candidates(
  ranges: readonly CompleteRange[],
  last?: string,
): Generator<CNIAddress> {
  const at = ranges.findIndex((range) => last !== undefined && contains(range, last));
  const current = ranges[at];
  if (last === undefined || current === undefined) {
    for (const range of ranges) yield* between(range, range.rangeStart, range.rangeEnd);
    return;
  }
  if (last !== current.rangeEnd) yield* between(current, nextIP(last), current.rangeEnd);
  for (const range of [...ranges.slice(at + 1), ...ranges.slice(0, at)])
    yield* between(range, range.rangeStart, range.rangeEnd);
  yield* between(current, current.rangeStart, last);
}

function contains({ rangeStart, rangeEnd }: CompleteRange, ip: string): boolean {
  return compareIPs(rangeStart, ip) <= 0 && compareIPs(ip, rangeEnd) <= 0;
}

/**
 * Converts the range's addresses to their canonical form, because they are compared as text and an
 * IPv6 address has many spellings.
 */
function withCanonicalIPs(range: AddressRange): AddressRange {
  const result = { ...range };
  for (const field of ["rangeStart", "rangeEnd", "gateway"] as const) {
    const ip = range[field];
    if (ip !== undefined) result[field] = canonicalIP(ip);
  }
  return result;
}

function* between({ subnet, gateway }: CompleteRange, from: string, to: string) {
  const { prefixLength } = parseCIDR(subnet);
  for (let ip = from; ; ip = nextIP(ip)) {
    if (ip !== gateway) yield { address: `${ip}/${prefixLength}`, gateway };
    if (ip === to) return;
  }
}
