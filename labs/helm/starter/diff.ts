// Computes the patch between two objects.
import { createMergePatch, deepEqual } from "@reconcile/api";
import { get } from "./chart";
import { compare, isTrue } from "./go";
import { fieldSchema, type PatchSchema } from "./schema";
import { deletePrefix, identityOf, isMap, orderPrefix, type JsonMap } from "./strategic";

/**
 * Selects part of a diff. `changes` are the fields that are new or different, and `deletions` are
 * the ones that were removed.
 */
export type Part = "all" | "changes" | "deletions";

/** The JSON merge patch that turns `from` into `to`. It always replaces a list as a whole. */
export function jsonDiff(from: object, to: object, part: Part): JsonMap {
  const select = (patch: JsonMap): JsonMap =>
    Object.fromEntries(
      Object.entries(patch).flatMap(([key, value]) => {
        if (!isMap(value) || !isTrue(value))
          return (value === null) === (part === "deletions") ? [[key, value]] : [];
        const inner = select(value);
        return isTrue(inner) ? [[key, inner]] : [];
      }),
    );
  const patch = createMergePatch(from, to);
  return part === "all" ? patch : select(patch);
}

/** The strategic merge patch that turns `from` into `to`. It matches list items by the schema's merge keys. */
export function strategicDiff(from: object, to: object, part: Part, schema: PatchSchema): JsonMap {
  const patch = new Map<string, unknown>();
  const addUnlessEmpty = (key: string, value: object) => isTrue(value) && patch.set(key, value);
  for (const [key, after] of Object.entries(to)) {
    const [before, field] = [get(from, key), fieldSchema(schema, key)];
    if (isMap(before) && isMap(after) && field.strategy !== "replace") {
      addUnlessEmpty(key, strategicDiff(before, after, part, field));
    } else if (Array.isArray(before) && Array.isArray(after) && field.strategy === "merge") {
      const { items, removed = [], order = [] } = diffLists(before, after, part, field);
      addUnlessEmpty(key, items);
      addUnlessEmpty(deletePrefix + key, removed);
      addUnlessEmpty(orderPrefix + key, order);
    } else if (
      part !== "deletions" &&
      (field.strategy === "replace" || !deepEqual(before, after))
    ) {
      patch.set(key, after);
    }
  }
  const gone = Object.keys(from).filter((key) => !Object.hasOwn(to, key));
  if (part !== "changes") for (const key of gone) patch.set(key, null);
  if (schema.retainKeys && (patch.size > 0 || gone.some((key) => get(from, key) !== null)))
    addUnlessEmpty(
      "$retainKeys",
      Object.keys(to)
        .filter((key) => get(to, key) !== null)
        .sort(),
    );
  return Object.fromEntries(patch);
}

function diffLists(
  before: unknown[],
  after: unknown[],
  part: Part,
  schema: PatchSchema,
): { items: unknown[]; removed?: unknown[]; order?: unknown[] } {
  if (before.length === 0) return { items: part === "deletions" ? [] : after };
  const { mergeKey } = schema;
  const id = (item: unknown) => identityOf(item, schema);
  const sorted = (list: unknown[]) => list.map(id).sort((a, b) => compare(String(a), String(b)));

  // Like Kubernetes, pair up items with the same key starting from the end.
  const unmatched = [...before].reverse();
  const items: unknown[] = [];
  for (const item of [...after].reverse()) {
    const at = unmatched.findIndex((other) => id(other) === id(item));
    const [old] = at < 0 ? [] : unmatched.splice(at, 1);
    if (at < 0 && part !== "deletions") items.unshift(item);
    if (isMap(old) && isMap(item) && mergeKey !== undefined) {
      const patch = strategicDiff(old, item, part, schema);
      if (isTrue(patch)) items.unshift({ [mergeKey]: id(item), ...patch });
    }
  }
  const removed = part === "changes" ? [] : sorted(unmatched);
  const reordered = part !== "deletions" && !deepEqual(before.map(id), after.map(id));
  const order = reordered || items.length + removed.length > 0 ? after.map(id) : [];
  if (mergeKey === undefined) return { items, removed: [...new Set(removed)], order };
  return {
    items: [...items, ...removed.map((key) => ({ [mergeKey]: key, $patch: "delete" }))],
    order: order.map((key) => ({ [mergeKey]: key })),
  };
}

/** Whether two strategic patches disagree about a field. `kubectl apply --overwrite=false` checks this, but Helm doesn't. */
export function patchesConflict(a: unknown, b: unknown, schema: PatchSchema): boolean {
  if (isMap(a) && isMap(b)) {
    if (a["$patch"] !== b["$patch"]) return true;
    return (
      schema.strategy !== "replace" &&
      Object.keys(a)
        .filter((key) => Object.hasOwn(b, key) && !key.startsWith("$"))
        .some((key) => patchesConflict(a[key], b[key], fieldSchema(schema, key)))
    );
  }
  if (!Array.isArray(a) || !Array.isArray(b)) return a !== b;
  if (schema.strategy === "merge")
    return a.some((x) =>
      b.some(
        (y) => identityOf(x, schema) === identityOf(y, schema) && patchesConflict(x, y, schema),
      ),
    );
  if (!a.some(isMap)) return !deepEqual([...a].sort(), [...b].sort());
  return a.length !== b.length || a.some((item, i) => patchesConflict(item, b[i], schema));
}
