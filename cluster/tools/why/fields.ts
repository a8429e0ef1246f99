/** Paths of fields, such as `.spec.containers[web].image`, and the differences between two versions of an object. */
import type { Change } from "./explanation";
import { formatValue } from "./words";

/** Each segment keeps its punctuation: `.spec` or `[web]`. A list's item is named by its index, its `name` or its `type`. */
export type Path = readonly string[];

/** Undefined if the text is no path. It also accepts kubectl's JSONPath and the paths of apply conflicts. */
export function parsePath(text: string): Path | undefined {
  // This drops JSONPath's braces, and adds a missing leading dot.
  const plain = text.replace(/^\{(.*)\}$/, "$1").replace(/^(?=\w)/, ".");
  // A segment is `.name`, in which a dot may be escaped, or `[key]`.
  const segments = plain.match(/\.(?:\\\.|[^.[\]])+|\[[^\]]+\]/g) ?? [];
  if (segments.length === 0 || segments.join("") !== plain) return undefined;
  return segments.map((one) =>
    one.startsWith("[")
      ? one.replace(/^\[(?:name=)?["']?(.*?)["']?\]$/, "[$1]")
      : segment(one.slice(1).replaceAll("\\.", ".")),
  );
}

export const segment = (key: string): string => (/^[\w-]+$/.test(key) ? `.${key}` : `[${key}]`);

export const keyOf = (one: string): string => one.slice(1, one.startsWith("[") ? -1 : undefined);

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields => typeof value === "object" && value !== null;

const nameOfItem = (item: unknown): unknown =>
  isFields(item) ? (item.name ?? item.type) : undefined;

export function valueAt(object: unknown, path: Path): unknown {
  return path.map(keyOf).reduce((value, key) => {
    if (Array.isArray(value) && !/^\d+$/.test(key))
      return value.find((item) => nameOfItem(item) === key);
    return isFields(value) && Object.hasOwn(value, key) ? value[key] : undefined;
  }, object);
}

/** Whether one of two fields is a part of the other. */
export function overlaps(a: string, b: string): boolean {
  const [short = "", long = ""] = [a, b].sort((x, y) => x.length - y.length);
  return long.startsWith(short) && /^([.[]|$)/.test(long.slice(short.length));
}

/** Bookkeeping that changes with nearly every write. */
const noise =
  /^\.metadata\.(managedFields|generation|resourceVersion)$|last-applied-configuration\]$|\.last(Transition|Update|Heartbeat|Probe)Time$/;

function childrenOf(value: Fields, isByName: boolean): Map<string, unknown> {
  if (!Array.isArray(value))
    return new Map(Object.entries(value).map(([key, one]) => [segment(key), one]));
  return new Map(value.map((item, i) => [`[${isByName ? String(nameOfItem(item)) : i}]`, item]));
}

export function changesBetween(before: unknown, after: unknown, field = ""): Change[] {
  if (noise.test(field) || JSON.stringify(before) === JSON.stringify(after)) return [];
  const format = (one: unknown) => (one === undefined ? undefined : formatValue(one));
  const wholeChange = [{ field, before: format(before), after: format(after) }];
  if (!isFields(before) || !isFields(after)) return wholeChange;
  const lists = [before, after].filter((one) => Array.isArray(one)) as unknown as unknown[][];
  const isByName = lists.every((list) => {
    const names = list.map(nameOfItem);
    return !names.includes(undefined) && new Set(names).size === list.length;
  });
  if (lists.length === 1) return wholeChange;
  if (!isByName && lists[0]!.length !== lists[1]!.length) {
    // Indexes have shifted, so only the items that were removed or added count.
    const itemsMissingFrom = (
      list: unknown[],
      other: unknown[],
      side: "before" | "after",
    ): Change[] => {
      const otherItems = new Set(other.map((item) => JSON.stringify(item)));
      return list.flatMap((item, i) =>
        otherItems.has(JSON.stringify(item))
          ? []
          : { field: `${field}[${i}]`, [side]: formatValue(item) },
      );
    };
    const [old = [], next = []] = lists;
    const items = [
      ...itemsMissingFrom(old, next, "before"),
      ...itemsMissingFrom(next, old, "after"),
    ];
    return items.length > 0 ? items : wholeChange;
  }
  const old = childrenOf(before, isByName);
  const next = childrenOf(after, isByName);
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((key) =>
    changesBetween(old.get(key), next.get(key), field + key),
  );
}
