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
 * The host-local plugin, which allocates one node's IP addresses. An address is reserved while the
 * folder has a file named after it. The plugin runs as a new process for each call, sometimes
 * concurrently, so all its state must be in the folder.
 */
export class HostLocal implements CNIPlugin {
  readonly #folder: SharedFolder;

  constructor(folder: SharedFolder) {
    this.#folder = folder;
  }

  /**
   * Stage 2. Reserves a free address from the range set with the index `set`, and returns it. Throws
   * if the set is full.
   */
  async #reserve(
    owner: string,
    ranges: readonly CompleteRange[],
    set: number,
  ): Promise<CNIAddress> {
    throw new Error("not written yet: HostLocal.#reserve");
  }

  /** Stage 2. Releases the addresses of this container's interface. */
  async del(args: CNIArgs): Promise<void> {
    throw new Error("not written yet: HostLocal.del");
  }

  /** Stage 4. Releases every address that does not belong to a valid attachment. */
  async gc(config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: HostLocal.gc");
  }

  /** Stage 5. Fails if no address is reserved for this container's interface. */
  async check(args: CNIArgs): Promise<void> {
    throw new Error("not written yet: HostLocal.check");
  }

  /** Stage 5. Fails with code 50 if there is no address left for another container. */
  async status(config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: HostLocal.status");
  }

  /** Given. Reserves one address from each range set, or none at all if any set is full. */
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

  /** Given. Returns the addresses that are reserved for an owner. */
  async #addressesOf(owner: string): Promise<string[]> {
    return (await this.#reservations()).filter((each) => each[1] === owner).map(([ip]) => ip);
  }

  /** Given. Returns the reserved addresses and their owners. */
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

/** Given. Returns the contents of an address file, which identify the address's owner. */
function ownerOf({ containerID, ifName }: CNIArgs): string {
  return `${containerID}\r\n${ifName}`;
}

/** Given. Returns the range sets in the configuration. */
function rangeSetsOf({ ipam }: CNIPluginConfig): CompleteRange[][] {
  const sets = ipam?.ranges ?? [];
  if (sets.length === 0) throw new CNIError(7, "no IP ranges specified");
  return sets.map((ranges) => ranges.map(completeRange));
}

/** Given. Returns the error message for a full range set. */
function noneLeft(ranges: readonly CompleteRange[]): string {
  return `no IP addresses available in range set: ${formatRanges(ranges)}`;
}
