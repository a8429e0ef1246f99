import {
  canonicalIP,
  CNIError,
  compareIPs,
  parseCIDR,
  type AddressRange,
  type CNIAddress,
  type CNIPluginConfig,
  type SharedFolder,
} from "@reconcile/api";

/** A runtime may ask host-local for specific addresses. The stages do not cover that. Given. */

type CompleteRange = Required<AddressRange>;

/** A requested address, and the range that contains it. */
interface Request {
  readonly ip: string;
  readonly range: CompleteRange;
}

/** The addresses that the runtime asks for in `args.cni.ips` or `runtimeConfig.ips`. A prefix length is ignored. */
export function requestedIPs(config: CNIPluginConfig): Set<string> {
  const { args, runtimeConfig } = config as {
    args?: { cni?: { ips?: string[] } };
    runtimeConfig?: { ips?: string[] };
  };
  const texts = [...(args?.cni?.ips ?? []), ...(runtimeConfig?.ips ?? [])];
  return new Set(
    texts.map((text) => (text.includes("/") ? parseCIDR(text).ip : canonicalIP(text))),
  );
}

/** Removes and returns the first requested address that is in one of the ranges. */
export function takeRequest(
  requested: Set<string>,
  ranges: readonly CompleteRange[],
): Request | undefined {
  for (const ip of requested) {
    const range = ranges.find(
      ({ rangeStart, rangeEnd }) =>
        compareIPs(rangeStart, ip) <= 0 && compareIPs(ip, rangeEnd) <= 0,
    );
    if (range === undefined) continue;
    requested.delete(ip);
    return { ip, range };
  }
  return undefined;
}

/** Reserves a requested address, and throws if it is not available. */
export async function reserveRequested(
  folder: SharedFolder,
  owner: string,
  ranges: readonly CompleteRange[],
  set: number,
  { ip, range: { subnet, gateway } }: Request,
): Promise<CNIAddress> {
  if (ip === gateway) throw new CNIError(100, `requested ip ${ip} is subnet's gateway`);
  if (!(await folder.create(ip, owner)))
    throw new CNIError(
      100,
      `requested IP address ${ip} is not available in range set ${formatRanges(ranges)}`,
    );
  await folder.write(`last_reserved_ip.${set}`, ip);
  return { address: `${ip}/${parseCIDR(subnet).prefixLength}`, gateway };
}

/** Formats ranges for an error message. */
export function formatRanges(ranges: readonly CompleteRange[]): string {
  return ranges.map(({ rangeStart, rangeEnd }) => `${rangeStart}-${rangeEnd}`).join(",");
}
