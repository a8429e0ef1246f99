// Addresses and subnets as text, in their usual form, so that two of them are the same address if they are the same text (Go: net/netip).
import { memoize } from "./memoize";

/** An address as a number, with how many bits its family has. */
interface Bits {
  readonly size: 32 | 128;
  readonly value: bigint;
}

export interface Subnet {
  /** The address before the slash: 10.1.2.3 of `10.1.2.3/24`. */
  readonly ip: string;
  /** The number after the slash. */
  readonly prefixLength: number;
  /** The first address of the subnet, which stands for the subnet itself: 10.1.2.0. */
  readonly first: string;
  /** The last address of the subnet: 10.1.2.255. In IPv4 it is the broadcast address. */
  readonly last: string;
}

/**
 * The canonical form of an IP address: `fd00::1` for `FD00:0:0::1`. Throws if the text is not an IP
 * address.
 */
export function canonicalIP(text: string): string {
  return format(parse(text));
}

export function isIPv6(ip: string): boolean {
  return ip.includes(":");
}

/** The next address: `10.0.1.0` for `10.0.0.255`. */
export function nextIP(ip: string): string {
  return neighbour(ip, 1n);
}

/** The address before this one. */
export function previousIP(ip: string): string {
  return neighbour(ip, -1n);
}

/** Negative if `a` comes before `b`, 0 if they are the same, positive if it comes after. All of IPv4 comes before IPv6. */
export function compareIPs(a: string, b: string): number {
  const x = parse(a);
  const y = parse(b);
  if (x.size !== y.size) return x.size - y.size;
  return x.value === y.value ? 0 : x.value < y.value ? -1 : 1;
}

/** Reads a subnet, or an address with its subnet, such as `10.1.2.3/24`. Throws if the text is neither. */
export function parseCIDR(text: string): Subnet {
  return { ...subnetOf(text) };
}

const subnetOf = memoize((text): Subnet => {
  const [ip = "", length = "", ...rest] = text.split("/");
  const { size, value } = parse(ip);
  const prefixLength = Number(length);
  if (!/^\d{1,3}$/.test(length) || prefixLength > size || rest.length > 0)
    throw new Error(`invalid CIDR address: ${text}`);
  const hosts = (1n << BigInt(size - prefixLength)) - 1n;
  return {
    ip: format({ size, value }),
    prefixLength,
    first: format({ size, value: value - (value & hosts) }),
    last: format({ size, value: value | hosts }),
  };
});

/** Whether a subnet such as `10.1.2.0/24` has this address. */
export function subnetContains(subnet: string, ip: string): boolean {
  const { first, last } = subnetOf(subnet);
  return isIPv6(first) === isIPv6(ip) && compareIPs(first, ip) <= 0 && compareIPs(ip, last) <= 0;
}

function neighbour(ip: string, by: bigint): string {
  const { size, value } = parse(ip);
  return format({ size, value: BigInt.asUintN(size, value + by) });
}

const parse = memoize((text): Bits => {
  const bits = text.includes(":") ? parse6(text) : parse4(text);
  if (bits === undefined) throw new Error(`invalid IP address: ${text}`);
  return bits;
});

// A leading zero could mean an octal number, so Go takes none.
const fourParts = /^(?:(?:0|[1-9]\d{0,2})\.){3}(?:0|[1-9]\d{0,2})$/;

function parse4(text: string): Bits | undefined {
  if (!fourParts.test(text)) return undefined;
  const parts = text.split(".").map(Number);
  return Math.max(...parts) < 256 ? { size: 32, value: joined(parts, 8n) } : undefined;
}

function parse6(text: string): Bits | undefined {
  const halves = text.split("::").map(groupsOf);
  const [head, tail] = halves;
  if (head === undefined || halves.length > 2 || halves.includes(undefined)) return undefined;
  const missing = 8 - head.length - (tail?.length ?? 0);
  if (tail === undefined ? missing !== 0 : missing < 1) return undefined;
  const groups = [...head, ...Array<number>(missing).fill(0), ...(tail ?? [])];
  return fromMapped({ size: 128, value: joined(groups, 16n) });
}

/** The groups on one side of `::`; the last two may be written as an IPv4 address. */
function groupsOf(text: string): number[] | undefined {
  if (text === "") return [];
  const parts = text.split(":");
  const last = parts.at(-1) ?? "";
  const four = last.includes(".") ? parse4(last) : undefined;
  if (four !== undefined)
    parts.splice(-1, 1, (four.value >> 16n).toString(16), (four.value & 0xffffn).toString(16));
  return parts.every((part) => /^[\da-f]{1,4}$/i.test(part))
    ? parts.map((part) => parseInt(part, 16))
    : undefined;
}

/** `::ffff:10.0.0.1` is 10.0.0.1. */
function fromMapped({ size, value }: Bits): Bits {
  return value >> 32n === 0xffffn ? { size: 32, value: value & 0xffff_ffffn } : { size, value };
}

function joined(parts: readonly number[], width: bigint): bigint {
  return parts.reduce((value, part) => (value << width) | BigInt(part), 0n);
}

function format({ size, value }: Bits): string {
  if (size === 32) {
    const bits = Number(value);
    return `${bits >>> 24}.${(bits >>> 16) & 255}.${(bits >>> 8) & 255}.${bits & 255}`;
  }
  const groups = split(value, 8, 16n).map((group) => group.toString(16));
  const { start, length } = longestZeros(groups);
  if (length < 2) return groups.join(":");
  return `${groups.slice(0, start).join(":")}::${groups.slice(start + length).join(":")}`;
}

function split(value: bigint, count: number, width: bigint): number[] {
  return Array.from({ length: count }, (_, i) =>
    Number(BigInt.asUintN(Number(width), value >> (BigInt(count - 1 - i) * width))),
  );
}

/** The first of the longest runs of groups that are 0 (RFC 5952). */
function longestZeros(groups: readonly string[]): { start: number; length: number } {
  let best = { start: 0, length: 0 };
  for (let start = 0; start < groups.length; start++) {
    let length = 0;
    while (groups[start + length] === "0") length++;
    if (length > best.length) best = { start, length };
  }
  return best;
}
