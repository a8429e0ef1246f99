/** Options for printing a value. */
interface Style {
  /** Whether a person reads the text: objects get class names, and plain keys lose their quotes. */
  readonly names: boolean;
  /** Whether to print one entry on each line, instead of everything on one line. */
  readonly lines: boolean;
  readonly depth: number;
  readonly characters: number;
  /** Prints a function or a symbol. For comparisons, the text must identify it. */
  readonly identity: (value: object | symbol) => string;
}

const printIdentity = (value: object | symbol): string => {
  if (typeof value === "symbol") return String(value);
  const name = readOwnValue(value, "name");
  return typeof name === "string" && name !== "" ? `[function ${name}]` : "[function]";
};

/**
 * The limit on a printed value's length. The style's limit does not count line breaks and
 * indentation.
 */
const maxPrintedLength = 20_000;

/** Prints a value for people, on several lines and clipped. Never throws. */
export function print(value: unknown): string {
  const text = new Printer({
    names: true,
    lines: true,
    depth: 8,
    characters: 4_000,
    identity: printIdentity,
  }).text(value);
  return text.length > maxPrintedLength ? `${text.slice(0, maxPrintedLength)}\n…` : text;
}

/** Prints a value for a log, on one line and clipped. Strings get no quotes. */
export function printInline(value: unknown, depth = 4): string {
  if (typeof value === "string") return value.slice(0, 2_000);
  return new Printer({
    names: true,
    lines: false,
    depth,
    characters: 2_000,
    identity: printIdentity,
  }).text(value);
}

/**
 * Whether two values have the same structure. Own enumerable keys and the entries of Maps and Sets
 * may be in any order. Arrays are compared in order, numbers with Object.is, and functions and
 * symbols by identity. Each value is read once.
 * @returns undefined if a value is too large to compare
 */
export function equal(a: unknown, b: unknown): boolean | undefined {
  if (Object.is(a, b) || isScalar(a) || isScalar(b)) return Object.is(a, b);
  // Read each list only once. A proxy that is read again could learn how much of its first answer
  // matched.
  a = copyLists(a);
  b = copyLists(b);
  if (areEqualLists(a, b)) return true;
  const seen: (object | symbol)[] = [];
  const identity = (value: object | symbol) => {
    if (!seen.includes(value)) seen.push(value);
    return `#${seen.indexOf(value)}`;
  };
  const style: Style = { names: false, lines: false, depth: 200, characters: 400_000, identity };
  const left = new Printer(style);
  const right = new Printer(style);
  const same = left.text(a) === right.text(b);
  // Two unreadable values print the same text. Exhausting memory must not make them equal.
  if (left.unreadable || right.unreadable) return false;
  return left.clipped || right.clipped ? undefined : same;
}

/** The limit on items in the fast comparison of lists. Beyond it, the printers decide. */
const fastCompareItems = 20_000;
const listDepth = 20;

/**
 * Copies a list and its nested lists, up to the limits of the fast comparison. Other values are not
 * copied.
 */
function copyLists(value: unknown): unknown {
  let left = fastCompareItems;
  const copy = (one: unknown, depth: number): unknown => {
    if (!Array.isArray(one) || depth > listDepth) return one;
    const { length } = one;
    if (length >>> 0 !== length) throw new RangeError("A proxy's length is no length.");
    if ((left -= length + 1) < 0) return one;
    const list: unknown[] = [];
    for (let i = 0; i < length; i++) {
      const item: unknown = one[i];
      if (item === undefined && !(i in one)) list.length++;
      else list[i] = typeof item === "object" ? copy(item, depth + 1) : item;
    }
    return list;
  };
  try {
    return copy(value, 0);
  } catch {
    return value;
  }
}

/**
 * The fast comparison: whether two values are equal lists of primitives or of such lists. Most
 * assertions compare these, and printing them is slow. A result of false is inconclusive.
 */
function areEqualLists(a: unknown, b: unknown): boolean {
  let left = fastCompareItems;
  const same = (one: unknown, other: unknown, depth: number): boolean => {
    if (!Array.isArray(one) || !Array.isArray(other) || depth > listDepth) return false;
    const { length } = one;
    if (other.length !== length || (left -= length + 1) < 0) return false;
    for (let i = 0; i < length; i++) {
      const item: unknown = one[i];
      // A hole reads as undefined, but is not equal to it.
      if (item === undefined) return false;
      const counterpart: unknown = other[i];
      // Only 0 and -0 are `===` but different.
      if (item === counterpart && item !== 0) continue;
      if (!Object.is(item, counterpart) && !same(item, counterpart, depth + 1)) return false;
    }
    return true;
  };
  try {
    return same(a, b, 0);
  } catch {
    // Any operation on a proxy may throw.
    return false;
  }
}

const isScalar = (value: unknown): boolean =>
  (typeof value !== "object" && typeof value !== "function") || value === null;

/** An own property's value, or undefined if there is none or reading it throws. */
function readOwnValue(value: object, key: PropertyKey): unknown {
  try {
    return Reflect.getOwnPropertyDescriptor(value, key)?.value;
  } catch {
    return undefined;
  }
}

class Printer {
  clipped = false;
  /** Whether part of the value could not be read, or memory ran out while printing it. */
  unreadable = false;
  private spent = 0;
  private readonly path: object[] = [];
  private readonly style: Style;

  constructor(style: Style) {
    this.style = style;
  }

  text(value: unknown): string {
    try {
      return this.value(value);
    } catch {
      // Any operation on a proxy may throw. The error does not matter.
      this.unreadable = true;
      return "[unreadable]";
    }
  }

  private value(value: unknown): string {
    switch (typeof value) {
      case "string":
        return this.spend(JSON.stringify(this.clip(value)));
      case "number":
        return this.spend(Object.is(value, -0) ? "-0" : String(value));
      case "bigint":
        return this.spend(`${value}n`);
      case "symbol":
        return this.spend(this.style.identity(value));
      case "function":
        return this.spend(this.style.identity(value));
      case "object":
        return value === null ? this.spend("null") : this.object(value);
      default:
        return this.spend(String(value));
    }
  }

  private clip(text: string): string {
    const room = this.style.characters - this.spent;
    if (text.length <= room) return text;
    this.clipped = true;
    return `${text.slice(0, Math.max(0, room))}…`;
  }

  private spend(text: string): string {
    this.spent += text.length;
    return text;
  }

  private object(value: object): string {
    const back = this.path.lastIndexOf(value);
    if (back >= 0) return this.spend(`[circular ^${this.path.length - back}]`);
    if (this.path.length >= this.style.depth || this.spent >= this.style.characters) {
      this.clipped = true;
      return this.spend("…");
    }
    this.path.push(value);
    try {
      return this.contents(value);
    } finally {
      this.path.pop();
    }
  }

  private contents(value: object): string {
    if (Array.isArray(value))
      return this.bracket(this.name(value, "Array"), "[", this.items(value), "]");
    if (Reflect.getPrototypeOf(value) === Object.prototype)
      return this.bracket("", "{", this.properties(value), "}");
    const entries = mapEntries(value);
    if (entries) {
      return this.bracket(
        this.name(value, ""),
        "{",
        this.unordered(
          entries.map(
            ([key, item]) =>
              () =>
                `${this.text(key)} => ${this.text(item)}`,
          ),
        ),
        "}",
        "Map",
      );
    }
    const members = setMembers(value);
    if (members) {
      return this.bracket(
        this.name(value, ""),
        "{",
        this.unordered(members.map((item) => () => this.text(item))),
        "}",
        "Set",
      );
    }
    const scalar = printOpaque(value);
    if (scalar !== undefined) return this.spend(scalar);
    if (value instanceof Error) return this.spend(this.clip(`[${describe(value)}]`));
    return this.bracket(this.name(value, "Object"), "{", this.properties(value), "}");
  }

  /** The class name followed by a space, or "" for a plain object or array. */
  private name(value: object, plain: string): string {
    if (!this.style.names) return "";
    const prototype = Reflect.getPrototypeOf(value);
    if (prototype === null) return plain === "Object" ? "[no prototype] " : "";
    const constructor = readOwnValue(prototype, "constructor");
    const name = typeof constructor === "function" ? readOwnValue(constructor, "name") : undefined;
    return typeof name === "string" && name !== plain && name !== "" && plain !== ""
      ? `${name.slice(0, 100)} `
      : "";
  }

  private items(list: readonly unknown[]): string[] {
    const out: string[] = [];
    for (let i = 0; i < list.length && !this.full(out, list.length - i); i++)
      out.push(i in list ? this.text(list[i]) : "[empty]");
    return out;
  }

  private properties(value: object): string[] {
    const out: string[] = [];
    const symbols = Object.getOwnPropertySymbols(value).filter((key) =>
      Object.prototype.propertyIsEnumerable.call(value, key),
    );
    const all = [...Object.keys(value).sort(), ...symbols];
    for (let i = 0; i < all.length && !this.full(out, all.length - i); i++) {
      const key = all[i] as string | symbol;
      const label =
        typeof key === "symbol"
          ? `[${this.style.identity(key)}]`
          : this.style.names && /^[A-Za-z_$][\w$]*$/.test(key)
            ? key
            : JSON.stringify(this.clip(key));
      out.push(this.spend(`${label}: `) + this.text(readOrDescribeError(value, key)));
    }
    return out;
  }

  /** Sorts entries by their text, so that the insertion order does not matter. */
  private unordered(entries: (() => string)[]): string[] {
    const out: string[] = [];
    for (let i = 0; i < entries.length && !this.full(out, entries.length - i); i++)
      out.push((entries[i] as () => string)());
    return out.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  }

  /**
   * Whether the limit on characters is reached. If so, this ends `out` with the number of entries
   * left.
   */
  private full(out: string[], left: number): boolean {
    if (this.spent < this.style.characters) return false;
    this.clipped = true;
    out.push(`… ${left} more`);
    return true;
  }

  private bracket(name: string, open: string, entries: string[], close: string, kind = ""): string {
    const head = kind ? `${kind} ${open}` : name + open;
    if (entries.length === 0) return head + close;
    const inline = entries.join(", ");
    const short = inline.length <= 60 && !inline.includes("\n");
    if (!this.style.lines || (short && open === "["))
      return open === "[" ? head + inline + close : `${head} ${inline} ${close}`;
    return `${head}\n${entries.map((entry) => `  ${entry.replaceAll("\n", "\n  ")},`).join("\n")}\n${close}`;
  }
}

function readOrDescribeError(value: object, key: PropertyKey): unknown {
  try {
    return Reflect.get(value, key) as unknown;
  } catch (error) {
    return `[threw ${describe(error)}]`;
  }
}

// Check `instanceof` first. For other values these methods throw, which is slow.
function mapEntries(value: object): [unknown, unknown][] | undefined {
  if (!(value instanceof Map)) return undefined;
  try {
    const out: [unknown, unknown][] = [];
    Map.prototype.forEach.call(value, (item, key) => {
      out.push([key, item]);
    });
    return out;
  } catch (error) {
    return ignoreTypeError(error);
  }
}

/**
 * Ignores the TypeError for an object that only inherits from a built-in. Rethrows other errors.
 */
function ignoreTypeError(error: unknown): undefined {
  if (error instanceof TypeError) return undefined;
  throw error;
}

function setMembers(value: object): unknown[] | undefined {
  if (!(value instanceof Set)) return undefined;
  try {
    const out: unknown[] = [];
    Set.prototype.forEach.call(value, (item) => {
      out.push(item);
    });
    return out;
  } catch (error) {
    return ignoreTypeError(error);
  }
}

/** Prints dates, regular expressions and promises, which have no own properties to show. */
function printOpaque(value: object): string | undefined {
  if (value instanceof Date) {
    const time = Date.prototype.getTime.call(value);
    return time !== time ? "[invalid Date]" : `[Date ${new Date(time).toISOString()}]`;
  }
  if (value instanceof RegExp) return String(RegExp.prototype.toString.call(value));
  if (value instanceof Promise) return "[Promise]";
  return undefined;
}

/** Describes a thrown value in one line. Never throws. */
export function describe(thrown: unknown): string {
  try {
    if (!(thrown instanceof Error)) return printInline(thrown);
    const name = clipString(thrown.name) || "Error";
    const message = clipString(thrown.message);
    if (/stack (size )?(exceeded|overflow)|too much recursion/i.test(message))
      return "RangeError: stack overflow (calls are nested too deeply)";
    return message ? `${name}: ${message}` : name;
  } catch {
    return "[unreadable]";
  }
}

const clipString = (value: unknown): string =>
  typeof value === "string" ? value.slice(0, 2_000) : "";
