type Compare = (a: unknown, b: unknown) => number;

const { sort: nativeSort } = Array.prototype;

/**
 * A stable merge sort with one sequence of comparisons in every engine, so that a comparator that
 * is inconsistent or has side effects does the same everywhere. As the language specifies,
 * `undefined` goes to the end without being compared.
 */
export function sorted(items: readonly unknown[], compare: Compare | undefined): unknown[] {
  const copy = items.slice();
  if (copy.length < 2) return copy;
  // Without a comparator, sorting strings runs no student code, so all engines agree.
  if (compare === undefined && copy.every(isString)) return nativeSort.call(copy) as unknown[];
  const defined = copy.includes(undefined) ? copy.filter((item) => item !== undefined) : copy;
  const result = mergeSort(defined, compare ?? byText);
  for (let i = defined.length; i < items.length; i++) result.push(undefined);
  return result;
}

const isString = (item: unknown): boolean => typeof item === "string";

function byText(a: unknown, b: unknown): number {
  const left = `${a as string}`;
  const right = `${b as string}`;
  return left < right ? -1 : left > right ? 1 : 0;
}

function mergeSort(items: unknown[], compare: Compare): unknown[] {
  const length = items.length;
  let from = items;
  let to: unknown[] = items.slice();
  for (let width = 1; width < length; width *= 2) {
    for (let at = 0; at < length;) {
      const middle = at + width < length ? at + width : length;
      const high = middle + width < length ? middle + width : length;
      let left = at;
      let right = middle;
      while (left < middle && right < high)
        to[at++] = +compare(from[left], from[right]) > 0 ? from[right++] : from[left++];
      while (left < middle) to[at++] = from[left++];
      while (right < high) to[at++] = from[right++];
    }
    const merged = to;
    to = from;
    from = merged;
  }
  return from;
}

/** Replacements for Array.prototype.sort and toSorted. */
export const sorting = {
  sort(this: unknown[], compare?: Compare): unknown[] {
    if (compare !== undefined && typeof compare !== "function")
      throw new TypeError("The comparison function must be a function.");
    const length = Math.trunc(this.length);
    if (length === 0) return this;
    const present: unknown[] = [];
    for (let i = 0; i < length; i++) if (i in this) present.push(this[i]);
    const result = sorted(present, compare);
    for (let i = 0; i < result.length; i++) this[i] = result[i];
    for (let i = result.length; i < length; i++) delete this[i];
    return this;
  },
  toSorted(this: unknown[], compare?: Compare): unknown[] {
    if (compare !== undefined && typeof compare !== "function")
      throw new TypeError("The comparison function must be a function.");
    return sorted(
      Array.from({ length: this.length }, (_, i) => this[i]),
      compare,
    );
  },
};
