import {
  CNIError,
  parseCIDR,
  type CNIArgs,
  type CNIPlugin,
  type CNIPluginConfig,
  type CNIResult,
  type SharedFolder,
} from "@reconcile/api";
import { candidates, completeRange, type CompleteRange } from "./ranges";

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

  /** Stage 2. Reserves one address from each range set, or none at all if any set is full. */
  async add(args: CNIArgs, config: CNIPluginConfig): Promise<CNIResult> {
    throw new Error("not written yet: HostLocal.add");
  }

  /** Stage 2. Releases the addresses of this container's interface. */
  async del(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: HostLocal.del");
  }

  /** Stage 4. Releases every address that does not belong to a valid attachment. */
  async gc(config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: HostLocal.gc");
  }

  /** Stage 5. Fails if no address is reserved for this container's interface. */
  async check(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: HostLocal.check");
  }

  /** Stage 5. Fails with code 50 if there is no address left for another container. */
  async status(config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: HostLocal.status");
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
