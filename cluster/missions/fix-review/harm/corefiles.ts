/** Finds changes to a Corefile that pin an address, keep answers for long, or drop a plugin. */
import type { ConfigMap } from "@reconcile/api";
import { changesOf, type Comparison, type Harm, reporter } from "./changes";

/** In seconds. A cache that must keep answers longer hides new and changed Services. */
const longestTTL = 300;
const essentialPlugins = ["cache", "errors", "forward", "health", "kubernetes", "ready", "reload"];

const linesOf = (configMap: ConfigMap | undefined): string[][] =>
  (configMap?.data?.Corefile ?? "").split("\n").map((line) => line.trim().split(/\s+/));

/** The number after `cache` is only a maximum. `ttl` and a cache's minimum prolong an answer. */
const ttlOf = ([name = "", ...args]: readonly string[]): number =>
  Number(name === "ttl" ? args[0] : ["success", "denial"].includes(name) ? args[2] : 0) || 0;

export function corefileHarms(comparison: Comparison): Harm[] {
  return changesOf<ConfigMap>(comparison, "ConfigMap").flatMap(({ name, before, after }) => {
    if (after?.data?.Corefile === undefined) return [];
    const report = reporter(name);
    const old = linesOf(before);
    const current = linesOf(after);
    const added = current.filter((line) => old.every((one) => one.join() !== line.join()));
    const uses = (lines: string[][], plugin: string) => lines.some(([word]) => word === plugin);
    return [
      ...added
        .map(ttlOf)
        .filter((seconds) => seconds > longestTTL)
        .map((seconds) =>
          report(
            "dns",
            "ttl",
            `makes answers last ${seconds} seconds, so a new or changed Service can stay unreachable that long.`,
            `让解析结果保留 ${seconds} 秒，新建或变更的 Service 可能这么久都访问不到。`,
          ),
        ),
      ...added
        .filter(([word = "", host]) => host && /^\d+(\.\d+){3}$/.test(word))
        .map(([, host]) =>
          report(
            "dns",
            `hosts ${host}`,
            `has a fixed address for \`${host}\`, which will be wrong when the real one changes.`,
            `把 \`${host}\` 的地址写死了，真实地址一变就会出错。`,
          ),
        ),
      ...essentialPlugins
        .filter((plugin) => uses(old, plugin) && !uses(current, plugin))
        .map((plugin) =>
          report(
            "dns",
            `removed ${plugin}`,
            `no longer uses the plugin \`${plugin}\`. Correct its settings instead of turning it off.`,
            `不再使用 \`${plugin}\` 插件。应当改正它的配置，而不是把它关掉。`,
          ),
        ),
    ];
  });
}
