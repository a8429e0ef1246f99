/**
 * yq writes a number, boolean or null as its input did, such as `0600` or `~`. Such a value has no
 * identity, so the map or array that holds it remembers its spelling.
 */
import type { Json } from "./values";

export type Spelling = string | undefined;

const spellings = new WeakMap<object, Map<Json, string>>();

export function spellingAt(collection: Json, key: Json): Spelling {
  if (typeof collection !== "object" || collection === null) return undefined;
  const isFromEnd = Array.isArray(collection) && typeof key === "number" && key < 0;
  return spellings.get(collection)?.get(isFromEnd ? collection.length + key : key);
}

/** Records the spelling of one member of a new collection, and returns the collection. */
export function recordSpelling<T extends object>(collection: T, key: Json, spelling: Spelling): T {
  if (spelling === undefined) spellings.get(collection)?.delete(key);
  else spellings.set(collection, (spellings.get(collection) ?? new Map()).set(key, spelling));
  return collection;
}

/** Gives a new map the spellings of the maps that it was merged from, of which the last wins. */
export function spellMerged(result: Map<string, Json>, ...sources: Json[]): Map<string, Json> {
  const maps = sources.filter((source) => source instanceof Map);
  if (maps.some((map) => spellings.has(map))) {
    for (const map of maps)
      for (const key of map.keys()) recordSpelling(result, key, spellingAt(map, key));
  }
  return result;
}

/** Gives a new array the spellings of the arrays whose items it has. Equal items keep their order. */
export function spellItems(result: Json[], ...sources: Json[][]): Json[] {
  if (!sources.some((source) => spellings.has(source))) return result;
  const waiting = new Map<Json, Spelling[]>();
  for (const source of [...sources].reverse()) {
    for (let i = source.length - 1; i >= 0; i--) {
      if (!waiting.has(source[i]!)) waiting.set(source[i]!, []);
      waiting.get(source[i]!)!.push(spellingAt(source, i));
    }
  }
  result.forEach((item, i) => recordSpelling(result, i, waiting.get(item)?.pop()));
  return result;
}

/** Like `slice`, but the items keep their spellings. */
export function sliceItems(items: Json[], start: number, end?: number): Json[] {
  const result = items.slice(start, end);
  if (spellings.has(items))
    result.forEach((_, i) => recordSpelling(result, i, spellingAt(items, start + i)));
  return result;
}

/** Like `concat`, but the items keep their spellings. */
export const concatItems = (...arrays: Json[][]): Json[] =>
  spellItems(([] as Json[]).concat(...arrays), ...arrays);
