import { notAvailable } from "../../contract/language/unavailable";
import { printInline } from "./print";
import { refuse } from "./redefine";

type Copies = Map<object, object>;

/** The HTML standard's `structuredClone`, for every kind of value that a lab has. */
export function structuredClone(
  value: unknown,
  options?: { transfer?: Iterable<unknown> },
): unknown {
  if (arguments.length === 0) throw new TypeError("structuredClone needs a value to copy.");
  if ([...(options?.transfer ?? [])].length > 0) {
    refuse(
      notAvailable("structuredClone(value, { transfer })", {
        en: "Leave the option out, and the buffers are copied.",
        zh: "去掉这个选项即可，缓冲区会被复制。",
      }),
    );
  }
  return clone(value, new Map());
}

function clone(value: unknown, copies: Copies): unknown {
  if (typeof value === "function" || typeof value === "symbol") throw cannotClone(value);
  if (typeof value !== "object" || value === null) return value;
  const known = copies.get(value);
  if (known) return known;
  const isArray = Array.isArray(value);
  const isPlain = isArray || Object.getPrototypeOf(value) === Object.prototype;
  const builtIn = isPlain ? undefined : copyBuiltIn(value, copies);
  const copy = builtIn ?? (isArray ? [] : {});
  copies.set(value, copy);
  if (builtIn) copyContents(value, copy, copies);
  else copyProperties(value as Record<string, unknown>, copy as Record<string, unknown>, copies);
  if (isArray) (copy as unknown[]).length = value.length;
  return copy;
}

function copyProperties(
  from: Record<string, unknown>,
  to: Record<string, unknown>,
  copies: Copies,
): void {
  for (const key of Object.keys(from)) {
    const value = clone(from[key], copies);
    // Assigning an inherited name, such as `__proto__`, would not make a property.
    if (key in to) define(to, key, value, true);
    else to[key] = value;
  }
}

const errorKinds = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];

/** Copies a built-in object without what it refers to. Undefined for an instance of any other class. */
function copyBuiltIn(value: object, copies: Copies): object | undefined {
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  if (value instanceof Date) return new Date(value);
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof Error)
    return new (errorKinds.find(({ name }) => name === value.name) ?? Error)();
  if ([Boolean, Number, String, BigInt].some((Kind) => value instanceof Kind))
    return Object(value.valueOf()) as object;
  if (value instanceof ArrayBuffer) return copyBuffer(value);
  const tag = Object.prototype.toString.call(value).slice(8, -1);
  if (ArrayBuffer.isView(value)) {
    const View = Reflect.get(globalThis, tag) as DataViewConstructor;
    const { buffer, byteOffset, length = value.byteLength } = value as Partial<Uint8Array>;
    return new View(clone(buffer, copies) as ArrayBuffer, byteOffset, length);
  }
  if (/^(Promise|Weak(Map|Set)|Symbol|(Async)?Generator|.+ Iterator|Iterator Helper)$/.test(tag))
    throw cannotClone(`[${tag}]`);
  return undefined;
}

function copyBuffer(
  buffer: ArrayBuffer & { resizable?: boolean; maxByteLength?: number },
): ArrayBuffer {
  const { byteLength, resizable, maxByteLength } = buffer;
  const copy = Reflect.construct(ArrayBuffer, [
    byteLength,
    resizable ? { maxByteLength } : {},
  ]) as ArrayBuffer;
  new Uint8Array(copy).set(new Uint8Array(buffer));
  return copy;
}

function copyContents(from: object, to: object, copies: Copies): void {
  if (to instanceof Map) {
    for (const [key, item] of Array.from(Map.prototype.entries.call(from)))
      to.set(clone(key, copies), clone(item, copies));
  } else if (to instanceof Set) {
    for (const item of Array.from(Set.prototype.values.call(from))) to.add(clone(item, copies));
  } else if (to instanceof Error) {
    for (const key of ["message", "cause", "stack"]) {
      if (key === "stack" || Object.hasOwn(from, key))
        define(to, key, clone(Reflect.get(from, key), copies), false);
    }
  }
}

function define(target: object, key: string, value: unknown, enumerable: boolean): void {
  Object.defineProperty(target, key, { value, enumerable, writable: true, configurable: true });
}

function cannotClone(value: unknown): Error {
  const error = new Error(`${printInline(value)} could not be cloned.`);
  define(error, "name", "DataCloneError", false);
  return error;
}
