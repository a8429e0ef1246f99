import { type Entry, formatValue, type Value } from "../../contract/value";
import { unwrapProxy } from "./proxies";
import {
  listChain,
  listGetters,
  readPrivateFields,
  readProperty,
  typedArrayPrototype,
  unreadGetter,
  unreadProxy,
} from "./reflect";

/** The limits on a container's entries, on nesting, and on the length of a string and of a name. */
const limits = { entries: 100, depth: 20, string: 2_000, name: 200 };
/** A string takes the room of one entry for each this many characters. */
const charactersPerEntry = 50;

type Contents = Iterable<readonly [name: string, value: unknown]>;

interface Description extends Pick<Value, "kind" | "text"> {
  readonly size?: number;
  readonly contents?: Contents;
}

/** A container whose entries have yet to be copied. */
interface Pending {
  readonly copy: { entries: Entry[]; omitted: number };
  readonly contents: Contents;
  /** The container and those around it. */
  readonly path: readonly object[];
}

/**
 * Copies a value without running any of its code. It goes breadth first, so that one huge field
 * does not hide the others.
 * @param room the limit on the number of entries at all depths
 */
export function takeSnapshot(root: unknown, room: number): Value {
  const queue: Pending[] = [];
  function copyValue(value: unknown, outer: readonly object[]): Value {
    if (typeof value !== "object" || value === null) return copyPrimitive(value);
    if (outer.includes(value)) return { kind: "opaque", text: "[circular]" };
    const { kind, text, size = 0, contents } = describeObject(value);
    if (!contents) return { kind, text };
    const copy = { kind, text, entries: [], omitted: size };
    if (outer.length < limits.depth) queue.push({ copy, contents, path: [...outer, value] });
    return copy;
  }

  const snapshot = copyValue(root, []);
  let left = room;
  for (const { copy, contents, path } of queue) {
    for (const [name, item] of contents) {
      if (left <= 0) return snapshot;
      if (copy.entries.length === limits.entries) break;
      const value = copyValue(item, path);
      copy.entries.push({ name: name.slice(0, limits.name), value });
      copy.omitted--;
      left -= 1 + Math.floor(value.text.length / charactersPerEntry);
    }
  }
  return snapshot;
}

function copyPrimitive(value: unknown): Value {
  if (value === unreadGetter) return { kind: "opaque", text: "[getter]" };
  if (value === unreadProxy) return { kind: "opaque", text: "[proxy]" };
  if (typeof value === "function")
    return { kind: "function", text: `ƒ ${readText(value, "name")}()` };
  if (typeof value === "string") {
    const omitted = value.length - limits.string;
    return { kind: "string", text: value.slice(0, limits.string), ...(omitted > 0 && { omitted }) };
  }
  if (typeof value === "bigint") return { kind: "constant", text: `${value}n` };
  return { kind: "constant", text: Object.is(value, -0) ? "-0" : String(value) };
}

function readText(value: unknown, key: string): string {
  const text = readProperty(value, key);
  return typeof text === "string" ? text.slice(0, limits.string) : "";
}

/** The bundler puts "_" in front of the name of a class that refers to itself. */
function readClassName(prototype: object): string {
  return readText(readProperty(prototype, "constructor"), "name").replace(/^_/, "");
}

function describeObject(value: object): Description {
  const target = unwrapProxy(value);
  try {
    const description = describeTarget(target);
    if (target === value) return description;
    return { ...description, text: `Proxy ${description.text}`.trim() };
  } catch {
    // The object only inherits from a built-in, whose methods refuse it.
    return { kind: "opaque", text: "[unreadable]" };
  }
}

function describeTarget(value: object): Description {
  const prototypes = listChain(value).slice(1);
  const [prototype = Object.prototype] = prototypes;
  const isPlain = prototype === Object.prototype || prototype === Array.prototype;
  const text = isPlain ? "" : readClassName(prototype);
  const isA = (type: { readonly prototype: object }): boolean =>
    prototypes.includes(type.prototype);

  if (Array.isArray(value) || prototypes.includes(typedArrayPrototype)) {
    const holder = Array.isArray(value) ? value : typedArrayPrototype;
    const size = Reflect.get(holder, "length", value) as number;
    return { kind: "array", text, size, contents: listItems(value, size) };
  }
  if (isA(Map)) {
    const size = Reflect.get(Map.prototype, "size", value);
    return { kind: "map", text, size, contents: listMapEntries(value) };
  }
  if (isA(Set)) {
    const size = Reflect.get(Set.prototype, "size", value);
    return { kind: "set", text, size, contents: listMembers(value) };
  }
  if (isA(Date)) {
    const isValid = !Number.isNaN(Date.prototype.getTime.call(value));
    const time = isValid ? Date.prototype.toISOString.call(value) : "Invalid Date";
    return { kind: "constant", text: time };
  }
  if (isA(RegExp)) return { kind: "constant", text: formatRegExp(value) };

  const keys = Reflect.ownKeys(value).filter(
    (key) => key === "cause" || Object.prototype.propertyIsEnumerable.call(value, key),
  );
  const fields = isPlain ? [] : readPrivateFields(value);
  // If an instance's fields are closed, its getters at least tell what it has.
  if (!isPlain && !isA(Error) && fields.length === 0) keys.push(...listGetters(prototype));
  const size = keys.length + fields.length;
  const contents = listProperties(value, keys, fields);
  if (isA(Error)) {
    const message = `${readText(value, "name") || text}: ${readText(value, "message")}`;
    return { kind: "error", text: message, size, contents };
  }
  // A promise, an iterator or an instance of a test's class has a state that we cannot see.
  if (size === 0 && !isPlain) {
    const tag = readProperty(value, Symbol.toStringTag);
    return { kind: "opaque", text: typeof tag === "string" ? tag : text || "Object" };
  }
  return { kind: "object", text, size, contents };
}

const regExpFlags = {
  global: "g",
  ignoreCase: "i",
  multiline: "m",
  dotAll: "s",
  unicode: "u",
  sticky: "y",
};

/** `toString` and `flags` would call the getters of a subclass. */
function formatRegExp(value: object): string {
  const flags = Object.entries(regExpFlags)
    .filter(([name]) => Reflect.get(RegExp.prototype, name, value))
    .map(([, flag]) => flag);
  return `/${Reflect.get(RegExp.prototype, "source", value)}/${flags.join("")}`;
}

function* listItems(list: object, length: number): Contents {
  for (let index = 0; index < length; index++) yield [String(index), readProperty(list, index)];
}

function* listMembers(set: object): Contents {
  let index = 0;
  for (const member of Set.prototype.values.call(set)) yield [String(index++), member];
}

function* listMapEntries(map: object): Contents {
  let index = 0;
  for (const [key, value] of Map.prototype.entries.call(map) as Iterable<[unknown, unknown]>) {
    // An object as a key has to unfold too.
    if (typeof key === "object" && key !== null) yield [`#${index}`, { key, value }];
    else yield [formatValue(copyPrimitive(key)), value];
    index++;
  }
}

function* listProperties(value: object, keys: readonly PropertyKey[], fields: Contents): Contents {
  for (const key of keys) yield [String(key) || '""', readProperty(value, key)];
  yield* fields;
}
