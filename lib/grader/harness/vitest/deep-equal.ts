/**
 * Compares values by the rules of `node:assert`. The values are student code, so a built-in's
 * content is read with the built-in's own methods, whatever the value overrides.
 */

/** In a partial comparison, the actual value may have more than the expected one. */
export type Mode = "loose" | "strict" | "partial";

type Entry = readonly [key: unknown, value: unknown];

interface BuiltIn {
  readonly prototype: object;
  /** Throws for a value that only poses as this built-in. */
  readonly read: (value: never) => readonly unknown[];
  readonly isUnordered?: true;
}

const readGetter = (prototype: object, key: string, value: object): unknown =>
  Reflect.get(prototype, key, value);
const readBytes = (buffer: ArrayBufferLike, offset = 0, length?: number): number[] =>
  Array.from(new Uint8Array(buffer, offset, length));

const builtIns: readonly BuiltIn[] = [
  {
    prototype: Map.prototype,
    read: (map) => [...Map.prototype.entries.call(map)],
    isUnordered: true,
  },
  {
    prototype: Set.prototype,
    read: (set) => [...Set.prototype.entries.call(set)],
    isUnordered: true,
  },
  // An invalid date equals no other one.
  {
    prototype: Date.prototype,
    read: (date) =>
      [Date.prototype.getTime.call(date)].map((time) => (Number.isNaN(time) ? Symbol() : time)),
  },
  {
    prototype: RegExp.prototype,
    read: (pattern) =>
      ["source", "flags", "lastIndex"].map((key) =>
        key === "lastIndex"
          ? (pattern as RegExp).lastIndex
          : readGetter(RegExp.prototype, key, pattern),
      ),
  },
  {
    prototype: ArrayBuffer.prototype,
    read: (buffer) =>
      readBytes(buffer, 0, readGetter(ArrayBuffer.prototype, "byteLength", buffer) as number),
  },
  {
    prototype: DataView.prototype,
    read: (view: DataView) => readBytes(view.buffer, view.byteOffset, view.byteLength),
  },
  ...[Number, String, Boolean, BigInt, Symbol].map(({ prototype }) => ({
    prototype,
    read: (boxed: object) => [(prototype.valueOf as () => unknown).call(boxed)],
  })),
];

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
const isList = (value: object): value is unknown[] =>
  Array.isArray(value) || (ArrayBuffer.isView(value) && !(value instanceof DataView));
const readTag = (value: object): string => Object.prototype.toString.call(value);
const isEnumerable = (value: object, key: PropertyKey): boolean =>
  Object.prototype.propertyIsEnumerable.call(value, key);

export function isLooselyEqual(a: unknown, b: unknown): boolean {
  return a == b || (Number.isNaN(a) && Number.isNaN(b));
}

export const isDeepEqual = (actual: unknown, expected: unknown, mode: Mode): boolean =>
  new Comparison(mode).compare(actual, expected);

class Comparison {
  private readonly mode: Mode;
  /** The pairs that are being compared. Meeting one again means that both values have a cycle. */
  private readonly open: Entry[] = [];

  constructor(mode: Mode) {
    this.mode = mode;
  }

  readonly compare = (a: unknown, b: unknown): boolean => {
    if (Object.is(a, b)) return true;
    if (!isObject(a) || !isObject(b))
      return this.mode === "loose" && !isObject(a) && !isObject(b) && isLooselyEqual(a, b);
    if (this.open.some((pair) => pair[0] === a && pair[1] === b)) return true;
    this.open.push([a, b]);
    const isEqual =
      this.compareTypes(a, b) && this.compareContents(a, b) && this.compareProperties(a, b);
    this.open.pop();
    return isEqual;
  };

  private compareTypes(a: object, b: object): boolean {
    if (this.mode === "strict" && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b))
      return false;
    return (
      readTag(a) === readTag(b) &&
      isList(a) === isList(b) &&
      a instanceof Error === b instanceof Error
    );
  }

  private compareContents(a: object, b: object): boolean {
    if (isList(a) && isList(b))
      return this.mode === "partial" ? this.hasSubsequence(a, b) : a.length === b.length;
    if (a instanceof Error) return this.compareErrors(a, b as Error);
    const builtIn = builtIns.find(({ prototype }) =>
      [a, b].some((value) => Object.prototype.isPrototypeOf.call(prototype, value)),
    );
    if (!builtIn) return true;
    const [actualContent, expectedContent] = [a, b].map((value) => readContent(builtIn, value));
    if (!actualContent || !expectedContent) return actualContent === expectedContent;
    if (builtIn.isUnordered)
      return this.compareEntries(actualContent as Entry[], expectedContent as Entry[]);
    return (
      actualContent.length === expectedContent.length &&
      actualContent.every((item, index) => Object.is(item, expectedContent[index]))
    );
  }

  private compareErrors(a: Error, b: Error): boolean {
    return ["name", "message", "cause", "errors"].every((key) => {
      const expected: unknown = Reflect.get(b, key);
      const isUnspecified = this.mode === "partial" && (expected === undefined || expected === "");
      return isUnspecified || this.compare(Reflect.get(a, key), expected);
    });
  }

  private hasSubsequence(items: readonly unknown[], expected: readonly unknown[]): boolean {
    let found = 0;
    for (let index = 0; index < items.length && found < expected.length; index++)
      if (this.compare(items[index], expected[found])) found++;
    return found === expected.length;
  }

  /** Each expected entry needs an actual one of its own. Most are found by their keys. */
  private compareEntries(actual: readonly Entry[], expected: readonly Entry[]): boolean {
    if (this.mode !== "partial" && actual.length !== expected.length) return false;
    const remaining = new Map(actual);
    const take = (key: unknown, value: unknown): boolean =>
      this.compare(remaining.get(key), value) && remaining.delete(key);
    const unmatched = expected.filter(([key, value]) => !(remaining.has(key) && take(key, value)));
    return unmatched.every(([key, value]) =>
      [...remaining.keys()].some((other) => this.compare(other, key) && take(other, value)),
    );
  }

  private compareProperties(a: object, b: object): boolean {
    const expected = this.listKeys(b);
    if (this.mode !== "partial" && this.listKeys(a).length !== expected.length) return false;
    return expected.every(
      (key) => isEnumerable(a, key) && this.compare(Reflect.get(a, key), Reflect.get(b, key)),
    );
  }

  private listKeys(value: object): PropertyKey[] {
    const names = Object.keys(value);
    if (this.mode === "loose") return names;
    const symbols = Object.getOwnPropertySymbols(value).filter((key) => isEnumerable(value, key));
    const skipsItems = this.mode === "partial" && isList(value);
    return [...(skipsItems ? names.filter((name) => !/^\d+$/.test(name)) : names), ...symbols];
  }
}

function readContent({ read }: BuiltIn, value: object): readonly unknown[] | undefined {
  try {
    return read(value as never);
  } catch {
    return undefined;
  }
}
