import {
  CNIError,
  type CNIArgs,
  type CNIAttachment,
  type CNIPluginConfig,
  type CNIResult,
  type PluginRunner,
  type SharedFolder,
} from "@reconcile/api";
import { checkAttachment } from "./names";
import type { NetworkConfig, PluginEntry } from "./network_config";
import { convertResult, readResult } from "./results";
import { isAtLeast } from "./versions";

export interface Attachment extends CNIArgs {
  /** Arguments for the plugins that declare the matching capability, such as `portMappings`. */
  readonly capabilityArgs?: Readonly<Record<string, unknown>>;
}

/** Runs a network's plugins in sequence. */
export class NetworkRuntime {
  readonly #plugins: PluginRunner;
  readonly #cache: SharedFolder;

  constructor(plugins: PluginRunner, cache: SharedFolder) {
    this.#plugins = plugins;
    this.#cache = cache;
  }

  /** Stage 6. Runs ADD on every plugin, and caches the final result. */
  async add(network: NetworkConfig, attachment: Attachment): Promise<CNIResult> {
    checkAttachment(network.name, attachment);
    throw new Error("not written yet: NetworkRuntime.add");
  }

  /** Stage 6. Runs DEL on every plugin, in reverse order. */
  async del(network: NetworkConfig, attachment: Attachment): Promise<void> {
    throw new Error("not written yet: NetworkRuntime.del");
  }

  /** Stage 6. Runs CHECK on every plugin. */
  async check(network: NetworkConfig, attachment: Attachment): Promise<void> {
    if (!isAtLeast(network.cniVersion, "0.4.0"))
      throw new CNIError(1, `version ${network.cniVersion} does not support the CHECK command`);
    throw new Error("not written yet: NetworkRuntime.check");
  }

  /**
   * Stage 6. Deletes the cached attachments that are no longer valid, and runs GC on every plugin.
   */
  async gc(network: NetworkConfig, valid: readonly CNIAttachment[]): Promise<void> {
    throw new Error("not written yet: NetworkRuntime.gc");
  }

  /**
   * Given, as an example of how to run the plugins. STATUS needs neither a container nor a result.
   */
  async status(network: NetworkConfig): Promise<void> {
    if (!isAtLeast(network.cniVersion, "1.1.0")) return;
    for (const plugin of network.plugins) await this.#run("STATUS", {}, requestOf(network, plugin));
  }

  /** Given. Runs one plugin and returns its output. For ADD, that is its result. */
  async #run(
    command: Parameters<PluginRunner["run"]>[0],
    attachment: Partial<Attachment>,
    config: CNIPluginConfig,
  ): Promise<unknown> {
    if (!this.#plugins.has(config.type))
      throw new CNIError(100, `failed to find plugin "${config.type}"`);
    const { capabilityArgs: _, ...args } = attachment;
    return this.#plugins.run(command, args, config);
  }

  /** Given. Caches the result of ADD until `#forget` is called. */
  async #remember(network: NetworkConfig, attachment: Attachment, result: CNIResult) {
    const cached: Cached = { network: network.name, attachment, result };
    await this.#cache.write(fileOf(network, attachment), JSON.stringify(cached));
  }

  /** Given. Returns the cached result of ADD, or undefined if there is none. */
  async #resultOf(network: NetworkConfig, args: CNIArgs): Promise<CNIResult | undefined> {
    if (!isAtLeast(network.cniVersion, "0.4.0")) return undefined;
    const text = await this.#cache.read(fileOf(network, args));
    if (text === undefined) return undefined;
    return convertResult((JSON.parse(text) as Cached).result, network.cniVersion);
  }

  /** Given. Removes the cached result of ADD. */
  async #forget(network: NetworkConfig, args: CNIArgs): Promise<void> {
    await this.#cache.remove(fileOf(network, args));
  }

  /** Given. Returns this network's cached attachments. */
  async #attachmentsOf({ name }: NetworkConfig): Promise<Attachment[]> {
    const found: Attachment[] = [];
    for (const file of await this.#cache.list()) {
      const cached = JSON.parse((await this.#cache.read(file)) ?? "null") as Cached | null;
      if (cached?.network === name) found.push(cached.attachment);
    }
    return found;
  }
}

/**
 * Stage 6. Builds a plugin's input: its own configuration, plus the fields that the runtime adds.
 */
function requestOf(
  network: NetworkConfig,
  plugin: PluginEntry,
  attachment: Partial<Attachment> = {},
  prevResult?: CNIResult,
): CNIPluginConfig {
  throw new Error("not written yet: requestOf");
}

interface Cached {
  readonly network: string;
  readonly attachment: Attachment;
  readonly result: CNIResult;
}

function fileOf({ name }: NetworkConfig, { containerID, ifName }: CNIArgs): string {
  return `${name}-${containerID}-${ifName}`;
}
