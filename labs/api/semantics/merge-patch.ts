// JSON Merge Patch (RFC 7386), and what github.com/evanphx/json-patch adds to it.
import { deepCopy, deepEqual } from "./deep";
import { isObject, keysOf, ownValue, setOwn } from "./json";

/**
 * Applies a merge patch to a copy of the target. The patch's keys replace the target's, `null`
 * removes a key, and a value that is not an object replaces the old value entirely. The result's
 * type is not checked.
 */
export function applyMergePatch<T>(target: T, patch: unknown): T {
  return merge(target, patch, false) as T;
}

/** Combines two patches into one with the same effect. Removals in either patch are kept. */
export function mergeMergePatches(first: unknown, second: unknown): unknown {
  return merge(first, second, true);
}

function merge(target: unknown, patch: unknown, keepNulls: boolean): unknown {
  if (!isObject(patch)) return deepCopy(patch);
  const result = isObject(target) ? deepCopy(target) : {};
  for (const key of keysOf(patch)) {
    const value = ownValue(patch, key);
    if (value === null && !keepNulls) delete result[key];
    else setOwn(result, key, merge(ownValue(result, key), value, keepNulls));
  }
  return result;
}

/**
 * Returns the smallest patch that turns `original` into `modified`. A merge patch cannot express a
 * `null` value, so those are lost when it is applied.
 */
export function createMergePatch(original: object, modified: object): { [key: string]: unknown } {
  const patch: { [key: string]: unknown } = {};
  for (const key of keysOf(modified)) {
    const before = ownValue(original, key);
    const after = ownValue(modified, key);
    if (isObject(before) && isObject(after)) {
      const inner = createMergePatch(before, after);
      if (keysOf(inner).length > 0) setOwn(patch, key, inner);
    } else if (before === undefined || !deepEqual(before, after)) {
      setOwn(patch, key, deepCopy(after));
    }
  }
  for (const key of keysOf(original)) {
    if (ownValue(modified, key) === undefined) setOwn(patch, key, null);
  }
  return patch;
}
