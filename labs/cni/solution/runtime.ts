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

/** The record of an ADD, which is cached until DEL. */
interface Cached {
  readonly network: string;
  readonly attachment: Attachment;
  readonly result: CNIResult;
}

/** Runs the plugins of a network, one after another (cni, libcni/api.go). */
export class NetworkRuntime {
  readonly #plugins: PluginRunner;
  readonly #cache: SharedFolder;

  constructor(plugins: PluginRunner, cache: SharedFolder) {
    this.#plugins = plugins;
    this.#cache = cache;
  }

  async add(network: NetworkConfig, attachment: Attachment): Promise<CNIResult> {
    checkAttachment(network.name, attachment);
    let result: CNIResult = {};
    for (const [i, plugin] of network.plugins.entries()) {
      const config = requestOf(network, plugin, attachment, i === 0 ? undefined : result);
      result = readResult(await this.#run("ADD", attachment, config), network.cniVersion);
    }
    await this.#remember(network, attachment, result);
    return result;
  }

  async check(network: NetworkConfig, attachment: Attachment): Promise<void> {
    if (!isAtLeast(network.cniVersion, "0.4.0"))
      throw new CNIError(1, `version ${network.cniVersion} does not support the CHECK command`);
    if (network.disableCheck) return;
    const result = await this.#resultOf(network, attachment);
    for (const plugin of network.plugins)
      await this.#run("CHECK", attachment, requestOf(network, plugin, attachment, result));
  }

  /** Removes the cached result last, because a failed DEL is retried and needs it again. */
  async del(network: NetworkConfig, attachment: Attachment): Promise<void> {
    const result = await this.#resultOf(network, attachment);
    for (const plugin of [...network.plugins].reverse())
      await this.#run("DEL", attachment, requestOf(network, plugin, attachment, result));
    await this.#forget(network, attachment);
  }

  async status(network: NetworkConfig): Promise<void> {
    if (!isAtLeast(network.cniVersion, "1.1.0")) return;
    for (const plugin of network.plugins) await this.#run("STATUS", {}, requestOf(network, plugin));
  }

  /**
   * Deletes the cached attachments that are no longer valid, and runs GC on every plugin. A failure
   * does not stop the remaining steps.
   */
  async gc(network: NetworkConfig, valid: readonly CNIAttachment[]): Promise<void> {
    if (network.disableGC) return;
    const errors: string[] = [];
    const attempt = (work: Promise<unknown>) =>
      work.catch((error: unknown) => void errors.push(String(error)));
    for (const attachment of await this.#attachmentsOf(network)) {
      const { containerID, ifName } = attachment;
      if (!valid.some((each) => each.containerID === containerID && each.ifname === ifName))
        await attempt(this.del(network, attachment));
    }
    if (isAtLeast(network.cniVersion, "1.1.0"))
      for (const plugin of network.plugins) {
        const config = { ...requestOf(network, plugin), "cni.dev/valid-attachments": valid };
        await attempt(this.#run("GC", {}, config));
      }
    if (errors.length > 0) throw new CNIError(100, errors.join("; "));
  }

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

  async #remember(network: NetworkConfig, attachment: Attachment, result: CNIResult) {
    const cached: Cached = { network: network.name, attachment, result };
    await this.#cache.write(fileOf(network, attachment), JSON.stringify(cached));
  }

  /**
   * Returns the cached result of ADD, converted to the configuration's current version. Before CNI
   * 0.4.0, DEL got no result.
   */
  async #resultOf(network: NetworkConfig, args: CNIArgs): Promise<CNIResult | undefined> {
    if (!isAtLeast(network.cniVersion, "0.4.0")) return undefined;
    const text = await this.#cache.read(fileOf(network, args));
    if (text === undefined) return undefined;
    return convertResult((JSON.parse(text) as Cached).result, network.cniVersion);
  }

  async #forget(network: NetworkConfig, args: CNIArgs): Promise<void> {
    await this.#cache.remove(fileOf(network, args));
  }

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
 * Builds a plugin's input: its own configuration, plus the fields that the runtime adds (SPEC.md,
 * "Deriving request configuration from plugin configuration").
 */
function requestOf(
  { name, cniVersion }: NetworkConfig,
  { capabilities = {}, ...plugin }: PluginEntry,
  { capabilityArgs = {} }: Partial<Attachment> = {},
  prevResult?: CNIResult,
): CNIPluginConfig {
  const declared = Object.entries(capabilityArgs).filter(([key]) => capabilities[key] === true);
  return {
    ...plugin,
    ...{ name, cniVersion },
    ...(declared.length > 0 ? { runtimeConfig: Object.fromEntries(declared) } : {}),
    ...(prevResult === undefined ? {} : { prevResult }),
  };
}

function fileOf({ name }: NetworkConfig, { containerID, ifName }: CNIArgs): string {
  return `${name}-${containerID}-${ifName}`;
}
