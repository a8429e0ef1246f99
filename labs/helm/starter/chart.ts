import { isMap } from "./strategic";

/** A tree of values. A `number` is Go's float64 (from YAML), and a `bigint` is Go's int (from `--set` or a template). */
export type Values = { [key: string]: unknown };

export interface Chart {
  readonly name: string;
  readonly version?: string;
  readonly appVersion?: string;
  /** The defaults, from values.yaml. */
  readonly values?: Values;
  /** The text of each template, keyed by a path such as `templates/service.yaml`. */
  readonly templates?: Readonly<Record<string, string>>;
  readonly files?: Readonly<Record<string, string>>;
  readonly subcharts?: readonly Chart[];
  /** What Chart.yaml declares about the subcharts. */
  readonly dependencies?: readonly Dependency[];
}

export interface Dependency {
  readonly name: string;
  readonly version: string;
  readonly alias?: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly importValues?: readonly (string | { child: string; parent: string })[];
}

/** The value at a key, ignoring inherited properties such as `constructor`. */
export function get(map: unknown, key: string): unknown {
  return isMap(map) && Object.hasOwn(map, key) ? map[key] : undefined;
}

/** Sets a key. Unlike an assignment, this also works for `__proto__`. */
export function set(map: Values, key: string, value: unknown): Values {
  return Object.defineProperty(map, key, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  });
}

/** A copy without the keys that are null, at any depth. */
export function withoutNulls(values: Values): Values {
  return Object.fromEntries(
    Object.entries(values)
      .filter(([, value]) => value !== null)
      .map(([key, value]) => [key, isMap(value) ? withoutNulls(value) : value]),
  );
}
