// Decides which values a chart is rendered with (Helm's pkg/chart/common/util/coalesce.go). No function changes its arguments.
import { deepCopy } from "@reconcile/api";
import { get, set, withoutNulls, type Chart, type Values } from "./chart";
import { applySet, precedence, treeOf, type Flag } from "./flags";
import type { ValuesMode } from "./release";
import { isMap } from "./strategic";

/**
 * Merges two trees, with `high` taking precedence. A null in `high` removes the value in `low`,
 * unless `keepNulls` is set.
 */
export function coalesceTables(high: Values, low: Values, keepNulls = false): Values {
  const result = deepCopy(high);
  for (const [key, fallback] of Object.entries(low)) {
    const value = get(high, key);
    if (value === undefined) set(result, key, deepCopy(fallback));
    else if (value === null && fallback !== null && !keepNulls) delete result[key];
    else if (isMap(value) && isMap(fallback))
      set(result, key, coalesceTables(value, fallback, keepNulls));
  }
  return result;
}

/** Returns the user's values. `flags` is in command-line order. */
export function userValues(flags: readonly Flag[]): Values {
  const ordered = precedence.flatMap((kind) => flags.filter((flag) => flag.kind === kind));
  let values: Values = {};
  for (const flag of ordered) {
    const tree = treeOf(flag);
    values = tree ? coalesceTables(tree, values, true) : applySet(values, flag);
  }
  return values;
}

/** Merges the user's values over the defaults of the chart and all its subcharts. */
export function coalesceValues(chart: Chart, values: Values, keepNulls = false): Values {
  const defaults = chart.values ?? {};
  const result = coalesceTables(values, keepNulls ? defaults : withoutNulls(defaults), keepNulls);
  // At the top level, a null also removes a default that is itself null.
  for (const key of Object.keys(defaults))
    if (result[key] === null && !keepNulls) delete result[key];

  for (const subchart of chart.subcharts ?? []) {
    const { name } = subchart;
    const [given, preset, merged = {}] = [values, defaults, result].map((tree) => get(tree, name));
    // Keep the nulls here, because they still have to remove the subchart's own defaults.
    const section = isMap(given) && isMap(preset) ? coalesceTables(given, preset, true) : merged;
    if (!isMap(section))
      throw new Error(`type mismatch on ${name}: a subchart's values must be a map`);
    set(result, name, coalesceValues(subchart, withGlobals(section, result), keepNulls));
  }
  return result;
}

function withGlobals(section: Values, { global: inherited = {} }: Values): Values {
  const { global: own = {} } = section;
  if (!isMap(own) || !isMap(inherited)) return section;
  const global = coalesceTables(inherited, own, true);
  // A map and a scalar can't be merged, so the subchart keeps what it has.
  for (const [key, value] of Object.entries(own))
    if (isMap(value) !== isMap(global[key])) set(global, key, value);
  return { ...section, global };
}

export interface Configured {
  readonly chart: Chart;
  readonly values: Values;
}

/**
 * Returns the chart and user values for an upgrade, given the requested ones and the deployed ones.
 */
export function upgradeValues(next: Configured, current: Configured, mode: ValuesMode): Configured {
  const { chart, values } = next;
  if (mode === "reset") return next;
  if (mode === "default")
    return Object.keys(values).length > 0 ? next : { chart, values: current.values };
  const merged = coalesceTables(values, current.values);
  if (mode === "resetThenReuse") return { chart, values: merged };
  const defaults = coalesceValues(current.chart, current.values);
  return { chart: { ...chart, values: defaults }, values: merged };
}
