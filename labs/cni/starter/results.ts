import {
  CNIError,
  canonicalIP,
  isIPv6,
  parseCIDR,
  type CNIDNS,
  type CNIInterface,
  type CNIResult,
  type CNIRoute,
} from "@reconcile/api";
import { isAtLeast, versions } from "./versions";

/** An address in a result. `version` is 4 or 6, and appears in the output only up to CNI 0.4.0. */
interface Address {
  readonly version: string;
  readonly address: string;
  readonly gateway?: string | undefined;
  readonly interface?: number | undefined;
}

/** A result in a form that is independent of the CNI version. */
interface Result {
  readonly interfaces: readonly CNIInterface[];
  readonly ips: readonly Address[];
  readonly routes: readonly CNIRoute[];
  readonly dns: CNIDNS;
}

/** Up to CNI 0.2.0, a result had one address for each IP family. */
interface OldAddress {
  readonly ip: string;
  readonly gateway?: string;
  readonly routes?: readonly CNIRoute[];
}

type Written = Partial<Result> & { cniVersion?: string; ip4?: OldAddress; ip6?: OldAddress };

/**
 * Converts a plugin's standard output to the form that the next plugin gets as `prevResult`. If the
 * output has no version, the configuration's version is used.
 */
export function readResult(output: unknown, configVersion: string): CNIResult {
  if (output === undefined) throw new CNIError(6, "the plugin has written no result");
  const written = (output ?? {}) as Written;
  const version = written.cniVersion || configVersion || "0.1.0";
  return write(read(written, version), version);
}

/**
 * Converts a result to another version of the specification. Fields that the target version lacks
 * are dropped.
 */
export function convertResult(result: CNIResult, version: string): CNIResult {
  const written = result as Written;
  const [from, to] = [written.cniVersion || "0.1.0", version || "0.1.0"];
  return write(read(written, from), to, from);
}

function read(written: Written, version: string): Result {
  checkVersion(version);
  const { interfaces = [], ips = [], routes = [], dns = {}, ip4, ip6 } = written;
  if (isAtLeast(version, "0.3.0")) {
    const explicit = !isAtLeast(version, "1.0.0");
    const family = ({ address }: Address) => (isIPv6(parseCIDR(address).ip) ? "6" : "4");
    return {
      ...{ interfaces, routes, dns },
      ips: ips.map((ip) => ({ ...ip, version: explicit ? ip.version : family(ip) })),
    };
  }
  const old = [
    { ...ip4, version: "4" },
    { ...ip6, version: "6" },
  ];
  return {
    interfaces: [],
    ips: old.flatMap(({ ip, gateway, version }) =>
      ip === undefined ? [] : [{ version, address: ip, gateway }],
    ),
    routes: old.flatMap((each) => each.routes ?? []),
    dns,
  };
}

function write(result: Result, version: string, from = version): CNIResult {
  checkVersion(version);
  const { interfaces, ips, routes, dns } = result;
  const written = isAtLeast(version, "0.3.0")
    ? {
        interfaces: interfaces.map((each) => interfaceOf(each, isAtLeast(version, "1.0.0"))),
        ips: ips.map((ip) => addressOf(ip, isAtLeast(version, "1.0.0"))),
        routes: routes.map(routeOf),
      }
    : writeOld(result, isAtLeast(from, "0.3.0"));
  return compact({ cniVersion: version, ...written, dns: compact(dns) }) as CNIResult;
}

/**
 * Writes the old format, which keeps only the first address of each IP family. It needs at least
 * one address.
 */
function writeOld({ ips, routes }: Result, converted: boolean): object {
  const old = (version: string) => {
    const ip = ips.find((each) => each.version === version);
    if (ip === undefined) return undefined;
    const { address, gateway } = addressOf(ip, true);
    const own = routes.filter(({ dst }) => isIPv6(dst) === (version === "6"));
    const known = converted ? own.map(({ dst, gw }) => ({ dst, gw })) : own;
    return compact({ ip: address, gateway, routes: known.map(routeOf) });
  };
  const [ip4, ip6] = [old("4"), old("6")];
  if (converted && ip4 === undefined && ip6 === undefined)
    throw new Error("cannot convert: no valid IP addresses");
  return { ip4, ip6 };
}

function interfaceOf(each: CNIInterface, withDetails: boolean): object {
  const { name, mac, mtu, sandbox, socketPath, pciID } = each;
  return { name, ...compact({ mac, sandbox, ...(withDetails ? { mtu, socketPath, pciID } : {}) }) };
}

function addressOf(ip: Address, implicit: boolean) {
  const { ip: own, prefixLength } = parseCIDR(ip.address);
  return {
    ...(implicit ? {} : { version: ip.version }),
    ...(ip.interface === undefined ? {} : { interface: ip.interface }),
    address: `${own}/${prefixLength}`,
    ...(ip.gateway ? { gateway: canonicalIP(ip.gateway) } : {}),
  };
}

function routeOf({ dst, gw, mtu, advmss, priority, table, scope }: CNIRoute): object {
  const { ip, prefixLength } = parseCIDR(dst);
  return {
    dst: `${ip}/${prefixLength}`,
    ...compact({ gw: gw ? canonicalIP(gw) : undefined, mtu, advmss, priority }),
    ...(table === undefined ? {} : { table }),
    ...(scope === undefined ? {} : { scope }),
  };
}

function checkVersion(version: string): void {
  if (!versions.includes(version)) throw new Error(`unknown version "${version}" of a result`);
}

/** Drops empty fields, like Go's `omitempty`. */
function compact(fields: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)));
}

function isEmpty(value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  return value === undefined || value === null || value === "" || value === 0;
}
