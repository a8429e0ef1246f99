// Applies strategic merge patches, like k8s.io/apimachinery's util/strategicpatch. No function changes its arguments.
import { deepCopy } from "@reconcile/api";
import { fieldSchema, type PatchSchema } from "./schema";

export type JsonMap = { [key: string]: unknown };

export const orderPrefix = "$setElementOrder/";
export const deletePrefix = "$deleteFromPrimitiveList/";

export function isMap(value: unknown): value is JsonMap {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The object with the patch applied. Throws if the patch is malformed. */
export function applyStrategicMergePatch<T extends object>(
  object: T,
  patch: unknown,
  schema: PatchSchema,
): T {
  if (!isMap(patch)) throw new Error("a strategic merge patch must be a JSON object");
  return mergeMaps(deepCopy(object), deepCopy(patch), schema, "apply") as T;
}

/** Combines a patch of deletions and a patch of changes into one. */
export function mergeStrategicPatches(
  deletions: JsonMap,
  changes: JsonMap,
  schema: PatchSchema,
): JsonMap {
  return mergeMaps(deepCopy(deletions), deepCopy(changes), schema, "combine");
}

/** Applying a patch carries out its nulls and directives. Combining two patches keeps them for later. */
type Mode = "apply" | "combine";

function mergeMaps(original: object, patch: JsonMap, schema: PatchSchema, mode: Mode): JsonMap {
  const { $patch: directive, $retainKeys: retained, ...fields } = patch;
  if (directive === "replace") return fields;
  if (directive === "delete") return {};
  if (directive !== undefined) throw unknownDirective(patch);

  const result = new Map<string, unknown>(Object.entries(original));
  const changes = new Map(Object.entries(fields));
  if (retained !== undefined) {
    if (mode === "combine") result.set("$retainKeys", retained);
    else retainKeys(result, changes, retained);
  }

  for (const [key, value] of changes) {
    if (isListDirective(key)) {
      if (mode === "combine") result.set(key, value);
    } else if (value === null && mode === "apply") {
      result.delete(key);
    } else if (!changes.has(orderPrefix + key)) {
      const merged = mergeValues(result.get(key), value, fieldSchema(schema, key), mode);
      if (merged === undefined) result.delete(key);
      else result.set(key, merged);
    }
  }
  for (const [name, order] of directives(changes, orderPrefix)) {
    if (!result.has(name) && !changes.has(name)) continue;
    const [before, items] = [asList(result.get(name), name), asList(changes.get(name), name)];
    result.set(name, mergeInOrder(before, items, order, fieldSchema(schema, name), mode));
  }
  for (const [name, unwanted] of directives(changes, deletePrefix)) {
    const list = result.get(name);
    if (mode === "apply" && Array.isArray(list))
      result.set(
        name,
        list.filter((item) => !unwanted.includes(item)),
      );
  }
  return Object.fromEntries(result);
}

export function isListDirective(key: string): boolean {
  return key.startsWith(orderPrefix) || key.startsWith(deletePrefix);
}

function directives(patch: Map<string, unknown>, prefix: string): [string, unknown[]][] {
  return [...patch]
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, value]) => [key.slice(prefix.length), asList(value, key)]);
}

function asList(value: unknown, name: string): unknown[] {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) throw new Error(`invalid patch format: ${name} must be a list`);
  return value;
}

function retainKeys(
  target: Map<string, unknown>,
  changes: Map<string, unknown>,
  keys: unknown,
): void {
  if (
    !Array.isArray(keys) ||
    [...changes].some(
      ([key, value]) => value !== null && !isListDirective(key) && !keys.includes(key),
    )
  )
    throw new Error("invalid patch format of retainKeys");
  for (const key of [...target.keys()]) if (!keys.includes(key)) target.delete(key);
}

function mergeValues(before: unknown, patch: unknown, schema: PatchSchema, mode: Mode): unknown {
  if (isMap(before) && isMap(patch))
    return schema.strategy === "replace" ? patch : mergeMaps(before, patch, schema, mode);
  if (Array.isArray(before) && Array.isArray(patch))
    return schema.strategy === "merge" ? mergeLists(before, patch, schema, mode) : patch;
  return asNewValue(patch, mode);
}

/** A part of a patch that has nothing to merge with, so its deletions have nothing to delete. */
function asNewValue(patch: unknown, mode: Mode): unknown {
  if (Array.isArray(patch))
    return patch.map((item) => asNewValue(item, mode)).filter((item) => item !== undefined);
  if (!isMap(patch)) return patch;
  if (directiveOf(patch) !== undefined) return undefined;
  return Object.fromEntries(
    Object.entries(patch)
      .map(([key, value]) => [key, asNewValue(value, mode)])
      .filter(([, value]) => value !== undefined && (value !== null || mode === "combine")),
  );
}

/** The identity of an item in a merged list: the value of its merge key, or the scalar itself. */
export function identityOf(item: unknown, { mergeKey }: PatchSchema): unknown {
  if (Array.isArray(item)) throw new Error("lists of lists are not supported");
  if (mergeKey === undefined) {
    if (isMap(item)) throw new Error("cannot merge lists without merge key");
    return item;
  }
  if (!isMap(item) || item[mergeKey] === undefined)
    throw new Error(
      `map: ${JSON.stringify(item)} does not contain declared merge key: ${mergeKey}`,
    );
  return item[mergeKey];
}

const directiveOf = (item: unknown) => (isMap(item) ? item["$patch"] : undefined);
const isPlain = (item: unknown) => directiveOf(item) === undefined;

function unknownDirective(map: unknown): Error {
  return new Error(
    `unknown patch type: ${String(directiveOf(map))} in map: ${JSON.stringify(map)}`,
  );
}

function mergeLists(
  before: unknown[],
  patch: unknown[],
  schema: PatchSchema,
  mode: Mode,
): unknown[] {
  const id = (item: unknown) => identityOf(item, schema);
  if (schema.mergeKey === undefined)
    return arrange([...new Set([...before, ...patch])], patch.map(id), before.map(id), schema);

  let kept = before;
  for (const item of patch) {
    const directive = directiveOf(item);
    if (directive === "delete") {
      const unwanted = id(item);
      kept = kept.filter((other) => id(other) !== unwanted);
    } else if (directive === "merge")
      throw new Error("merging lists cannot yet be specified in the patch");
    else if (directive !== undefined && directive !== "replace") throw unknownDirective(item);
  }
  const items = patch.filter(isPlain);
  if (patch.some((item) => directiveOf(item) === "replace")) return items;

  const merged = [...kept];
  for (const item of items) {
    const at = merged.findIndex((other) => id(other) === id(item));
    if (at < 0) merged.push(item);
    else merged[at] = mergeMaps(merged[at] as JsonMap, item as JsonMap, schema, mode);
  }
  return arrange(merged, items.map(id), kept.map(id), schema);
}

function mergeInOrder(
  before: unknown[],
  patch: unknown[],
  order: unknown[],
  schema: PatchSchema,
  mode: Mode,
): unknown[] {
  const id = (item: unknown) => identityOf(item, schema);
  const [wanted, patched, existing] = [
    order.map(id),
    patch.filter(isPlain).map(id),
    before.map(id),
  ];
  let next = 0;
  for (const key of wanted.length > 0 ? patched : []) {
    next = wanted.indexOf(key, next) + 1;
    if (next === 0)
      throw new Error(
        `The order in patch list: ${JSON.stringify(patch)} doesn't match $setElementOrder list: ${JSON.stringify(order)}`,
      );
  }
  if (patch.length === 0) return arrange(before, wanted, existing, schema);

  const merged = mergeValues(
    before.length > 0 ? before : undefined,
    patch,
    schema,
    mode,
  ) as unknown[];
  // Upstream edits the list in place, so new items take over the slots that deleted items free up at the end.
  const deleted = patch.filter((item) => directiveOf(item) === "delete").map(id);
  const kept = existing.filter((key) => !deleted.includes(key));
  const slots = [...kept, ...patched.filter((key) => !kept.includes(key))];
  return arrange(merged, wanted, slots.slice(0, before.length), schema);
}

/** Puts the items that the patch names in its order. The others stay ahead of the items they were ahead of. */
function arrange(
  items: unknown[],
  patchOrder: unknown[],
  liveOrder: unknown[],
  schema: PatchSchema,
): unknown[] {
  const rank = (order: unknown[], item: unknown) => order.indexOf(identityOf(item, schema));
  const sorted = (list: unknown[], order: unknown[]) => [
    ...list.filter(isPlain).sort((a, b) => rank(order, a) - rank(order, b)),
    ...list.filter((item) => !isPlain(item)),
  ];
  const named = sorted(
    items.filter((item) => rank(patchOrder, item) >= 0),
    patchOrder,
  );
  const others = sorted(
    items.filter((item) => rank(patchOrder, item) < 0),
    liveOrder,
  );
  const result: unknown[] = [];
  while (named.length > 0 && others.length > 0) {
    const other = rank(liveOrder, others[0]);
    result.push(other >= 0 && other < rank(liveOrder, named[0]) ? others.shift() : named.shift());
  }
  return [...result, ...named, ...others];
}
