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
import { candidates, completeRange, isAddress, type CompleteRange } from "./ranges";

export class HostLocal implements CNIPlugin {
  readonly #files: SharedFolder;

  constructor(folder: SharedFolder) {
    this.#files = folder;
  }

  async add(args: CNIArgs, config: CNIPluginConfig): Promise<CNIResult> {
    const ips: CNIAddress[] = [];
    try {
      for (const [index, ranges] of rangeSetsOf(config).entries()) {
        const cursor = `last_reserved_ip.${index}`;
        const ip = await this.#reserve(ranges, await this.#files.read(cursor), ownerOf(args));
        ips.push(ip);
        await this.#files.write(cursor, fileOf(ip));
      }
      return { ips };
    } catch (error) {
      for (const ip of ips) await this.#files.remove(fileOf(ip));
      throw error;
    }
  }

  async del(args: CNIArgs, _config: CNIPluginConfig): Promise<void> {
    await this.#release((owner) => owner === ownerOf(args));
  }

  async gc(config: CNIPluginConfig): Promise<void> {
    const valid = config["cni.dev/valid-attachments"];
    if (!valid) throw new CNIError(7, "cni.dev/valid-attachments is missing");
    const kept = new Set(
      valid.map(({ containerID, ifname }) => ownerOf({ containerID, ifName: ifname })),
    );
    await this.#release((owner) => !kept.has(owner));
  }

  async check(args: CNIArgs, _config: CNIPluginConfig): Promise<void> {
    for (const file of await this.#reserved())
      if ((await this.#files.read(file)) === ownerOf(args)) return;
    throw new CNIError(100, `no address is reserved for ${args.ifName} of ${args.containerID}`);
  }

  async status(config: CNIPluginConfig): Promise<void> {
    const taken = new Set(await this.#reserved());
    const hasRoom = (ranges: readonly CompleteRange[]): boolean => {
      for (const ip of candidates(ranges)) if (!taken.has(fileOf(ip))) return true;
      return false;
    };
    if (!rangeSetsOf(config).every(hasRoom)) throw new CNIError(50, "no address is left");
  }

  async #reserve(
    ranges: readonly CompleteRange[],
    last: string | undefined,
    owner: string,
  ): Promise<CNIAddress> {
    for (const ip of candidates(ranges, last))
      if (await this.#files.create(fileOf(ip), owner)) return ip;
    throw new CNIError(100, `no address is left in ${ranges.map(({ subnet }) => subnet).join()}`);
  }

  async #release(shouldGo: (owner: string) => boolean): Promise<void> {
    for (const file of await this.#reserved()) {
      const owner = await this.#files.read(file);
      if (owner !== undefined && shouldGo(owner)) await this.#files.remove(file);
    }
  }

  async #reserved(): Promise<string[]> {
    return (await this.#files.list()).filter(isAddress);
  }
}

function fileOf({ address }: CNIAddress): string {
  return parseCIDR(address).ip;
}

function ownerOf({ containerID, ifName }: CNIArgs): string {
  return `${containerID}\r\n${ifName}`;
}

function rangeSetsOf({ ipam }: CNIPluginConfig): CompleteRange[][] {
  const sets = ipam?.ranges ?? [];
  if (sets.length === 0) throw new CNIError(7, "no IP ranges specified");
  return sets.map((ranges) => ranges.map(completeRange));
}
