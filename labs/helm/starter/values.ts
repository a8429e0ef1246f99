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
  throw new Error("not written yet: coalesceTables");
}

/** Returns the user's values. `flags` is in command-line order. */
export function userValues(flags: readonly Flag[]): Values {
  throw new Error("not written yet: userValues");
}

/** Merges the user's values over the defaults of the chart and all its subcharts. */
export function coalesceValues(chart: Chart, values: Values, keepNulls = false): Values {
  throw new Error("not written yet: coalesceValues");
}

export interface Configured {
  readonly chart: Chart;
  readonly values: Values;
}

/**
 * Returns the chart and user values for an upgrade, given the requested ones and the deployed ones.
 */
export function upgradeValues(next: Configured, current: Configured, mode: ValuesMode): Configured {
  throw new Error("not written yet: upgradeValues");
}
