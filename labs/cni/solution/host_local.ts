import {
  CNIError,
  parseCIDR,
  type CNIAddress,
  type CNIArgs,
  type CNIPlugin,
  type CNIPluginConfig,
  type CNIResult,
  type SharedFolder,
} from "@reconcile/api";
import { candidates, completeRange, type CompleteRange } from "./ranges";
import { formatRanges, requestedIPs, reserveRequested, takeRequest } from "./requested_ips";

/**
 * Allocates one node's IP addresses (plugins, ipam/host-local). An address is reserved while there
 * is a file named after it, which contains its owner. The real plugin also locks the folder. Here,
 * the atomic `create` settles races. DNS and routes are omitted. Requesting a specific address is
 * supported, but is not part of the lab.
 */
export class HostLocal implements CNIPlugin {
  readonly #folder: SharedFolder;

  constructor(folder: SharedFolder) {
    this.#folder = folder;
  }

  async add(args: CNIArgs, config: CNIPluginConfig): Promise<CNIResult> {
    const owner = ownerOf(args);
    const held = await this.#addressesOf(owner);
    const requested = requestedIPs(config);
    const ips: CNIAddress[] = [];
    try {
      for (const [set, ranges] of rangeSetsOf(config).entries()) {
        const request = takeRequest(requested, ranges);
        if (request === undefined && held.length > 0)
          throw new CNIError(100, `${args.containerID} has the address ${held[0]} already`);
        ips.push(
          request === undefined
            ? await this.#reserve(owner, ranges, set)
            : await reserveRequested(this.#folder, owner, ranges, set, request),
        );
      }
      if (requested.size > 0)
        throw new CNIError(
          100,
          `failed to allocate all requested IPs: ${[...requested].join(" ")}`,
        );
    } catch (error) {
      for (const ip of await this.#addressesOf(owner))
        if (!held.includes(ip)) await this.#folder.remove(ip);
      throw error;
    }
    return { ips };
  }

  async #reserve(
    owner: string,
    ranges: readonly CompleteRange[],
    set: number,
  ): Promise<CNIAddress> {
    const lastFile = `last_reserved_ip.${set}`;
    for (const candidate of candidates(ranges, await this.#folder.read(lastFile))) {
      const { ip } = parseCIDR(candidate.address);
      if (!(await this.#folder.create(ip, owner))) continue;
      await this.#folder.write(lastFile, ip);
      return candidate;
    }
    throw new CNIError(100, noneLeft(ranges));
  }

  async del(args: CNIArgs): Promise<void> {
    for (const ip of await this.#addressesOf(ownerOf(args))) await this.#folder.remove(ip);
  }

  async check(args: CNIArgs): Promise<void> {
    const addresses = await this.#addressesOf(ownerOf(args));
    if (addresses.length === 0)
      throw new CNIError(100, `no address is reserved for ${args.containerID}`);
  }

  async status(config: CNIPluginConfig): Promise<void> {
    const taken = new Set(await this.#folder.list());
    for (const ranges of rangeSetsOf(config)) {
      if (!hasFree(ranges, taken)) throw new CNIError(50, noneLeft(ranges));
    }
  }

  /** The real host-local has no GC yet. This one follows the specification. */
  async gc(config: CNIPluginConfig): Promise<void> {
    const valid = config["cni.dev/valid-attachments"];
    if (valid === undefined) throw new CNIError(7, "cni.dev/valid-attachments is missing");
    const owners = new Set(
      valid.map(({ containerID, ifname }) => ownerOf({ containerID, ifName: ifname })),
    );
    for (const [ip, owner] of await this.#reservations())
      if (!owners.has(owner)) await this.#folder.remove(ip);
  }

  async #addressesOf(owner: string): Promise<string[]> {
    return (await this.#reservations()).filter((each) => each[1] === owner).map(([ip]) => ip);
  }

  /** Returns the reserved addresses and their owners. */
  async #reservations(): Promise<(readonly [string, string])[]> {
    const found: (readonly [string, string])[] = [];
    for (const name of await this.#folder.list()) {
      if (name.startsWith("last_reserved_ip.")) continue;
      const owner = await this.#folder.read(name);
      if (owner !== undefined) found.push([name, owner]);
    }
    return found;
  }
}

/** Returns the contents of an address file, in the real plugin's format. */
function ownerOf({ containerID, ifName }: CNIArgs): string {
  return `${containerID}\r\n${ifName}`;
}

function rangeSetsOf({ ipam }: CNIPluginConfig): CompleteRange[][] {
  const sets = ipam?.ranges ?? [];
  if (sets.length === 0) throw new CNIError(7, "no IP ranges specified");
  return sets.map((ranges) => ranges.map(completeRange));
}

function hasFree(ranges: readonly CompleteRange[], taken: ReadonlySet<string>): boolean {
  for (const { address } of candidates(ranges)) if (!taken.has(parseCIDR(address).ip)) return true;
  return false;
}

function noneLeft(ranges: readonly CompleteRange[]): string {
  return `no IP addresses available in range set: ${formatRanges(ranges)}`;
}
