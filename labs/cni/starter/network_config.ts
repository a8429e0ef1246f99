import type { CNIPluginConfig } from "@reconcile/api";
import { isAtLeast, versions } from "./versions";

/** A network's configuration: the plugins that attach a container to it, in order. */
export interface NetworkConfig {
  readonly name: string;
  /** The version of the CNI specification that the runtime and plugins use. */
  readonly cniVersion: string;
  readonly disableCheck: boolean;
  readonly disableGC: boolean;
  readonly loadOnlyInlinedPlugins: boolean;
  readonly plugins: readonly PluginEntry[];
}

export interface PluginEntry extends CNIPluginConfig {
  /** The runtime arguments that the plugin asks for, such as `portMappings`. */
  readonly capabilities?: Readonly<Record<string, boolean>>;
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Loads the network `name` from a directory, usually /etc/cni/net.d. `files` maps relative paths to
 * contents. Plugin lists (`*.conflist`) take precedence over the older single-plugin files. Within
 * each kind, the first file in alphabetical order wins.
 */
export function loadNetwork(files: Readonly<Record<string, string>>, name: string): NetworkConfig {
  const names = Object.keys(files).sort();
  const here = (...endings: string[]) =>
    names.filter((file) => !file.includes("/") && endings.some((end) => file.endsWith(end)));
  for (const file of here(".conflist")) {
    const list = parseNetwork(files[file] ?? "");
    const more = list.loadOnlyInlinedPlugins ? [] : pluginsIn(list.name, files, names);
    const plugins = [...list.plugins, ...more];
    if (plugins.length === 0) throw new Error(`${file}: no plugin configs found`);
    if (list.name === name) return { ...list, plugins };
  }
  for (const file of here(".conf", ".json")) {
    const plugin = parsePlugin(JSON.parse(files[file] ?? ""));
    if (plugin.name !== name) continue;
    const { cniVersion = "" } = plugin;
    return parseNetwork(JSON.stringify({ name, cniVersion, plugins: [plugin] }));
  }
  throw new Error(`no net configuration with name "${name}"`);
}

/** Loads the plugins that have their own files, in a subdirectory named after the network. */
function pluginsIn(
  network: string,
  files: Readonly<Record<string, string>>,
  names: readonly string[],
): PluginEntry[] {
  return names
    .filter((file) => {
      const [folder, base = "", ...deeper] = file.split("/");
      return folder === network && base.endsWith(".conf") && deeper.length === 0;
    })
    .map((file) => parsePlugin(JSON.parse(files[file] ?? "")));
}

/** Parses a plugin list. Throws if it does not follow the specification. */
export function parseNetwork(text: string): NetworkConfig {
  const list = objectOf(JSON.parse(text), "a configuration list");
  if (typeof list.name !== "string") throw new Error("configuration list: no name");
  const loadOnlyInlinedPlugins = flag(list, "loadOnlyInlinedPlugins");
  const { plugins } = list;
  if (plugins === undefined && loadOnlyInlinedPlugins)
    throw new Error("configuration list: `loadOnlyInlinedPlugins` is true, and no 'plugins' key");
  if (plugins !== undefined && (!Array.isArray(plugins) || plugins.length === 0))
    throw new Error("configuration list: no plugins in list");
  return {
    name: list.name,
    cniVersion: versionOf(list),
    disableCheck: flag(list, "disableCheck"),
    disableGC: flag(list, "disableGC"),
    loadOnlyInlinedPlugins,
    plugins: ((plugins ?? []) as unknown[]).map(parsePlugin),
  };
}

/**
 * Returns the highest version that both the plugin list and this runtime support. If there is only
 * a `cniVersion`, returns it unchanged.
 */
function versionOf({ cniVersion = "", cniVersions }: Fields): string {
  if (typeof cniVersion !== "string") throw new Error("configuration list: invalid cniVersion");
  if (cniVersions === undefined) return cniVersion;
  if (!Array.isArray(cniVersions) || !cniVersions.every((each) => typeof each === "string"))
    throw new Error("configuration list: invalid cniVersions");
  const newest = versions.at(-1) ?? "";
  const offered = cniVersion === "" ? cniVersions : [...cniVersions, cniVersion];
  return (
    offered
      .filter((version) => isAtLeast(newest, version))
      .reduce((best, version) => (best === "" || isAtLeast(version, best) ? version : best), "") ||
    cniVersion
  );
}

function parsePlugin(value: unknown): PluginEntry {
  const plugin = objectOf(value, "a plugin's configuration");
  const { type, name = "", cniVersion = "", capabilities = {} } = plugin;
  if (typeof type !== "string" || type === "")
    throw new Error("plugin configuration: missing 'type'");
  if (typeof name !== "string" || typeof cniVersion !== "string")
    throw new Error(`plugin configuration: invalid name or cniVersion of ${type}`);
  if (
    Object.values(objectOf(capabilities, "capabilities")).some((each) => typeof each !== "boolean")
  )
    throw new Error(`plugin configuration: invalid capabilities of ${type}`);
  return plugin as PluginEntry;
}

/** Reads a boolean setting, which may also be the string "true" or "false". */
function flag(list: Fields, key: string): boolean {
  const value = list[key] ?? false;
  const text = String(value).toLowerCase();
  if ((typeof value !== "boolean" && typeof value !== "string") || !/^(true|false)$/.test(text))
    throw new Error(`configuration list: invalid value ${JSON.stringify(value)} for ${key}`);
  return text === "true";
}

function objectOf(value: unknown, what: string): Fields {
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw new Error(`${what} is not an object`);
  return value as Fields;
}
