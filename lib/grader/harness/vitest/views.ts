/**
 * Vitest's matchers trust the values that they compare. They let an object decide what it equals,
 * and they call its methods. So they get only views: read-only proxies that hide those hooks, and
 * through which every value that is read, returned or thrown becomes a view too.
 */
import { copyRecord, findMock } from "./spies";

type Callable = (...args: unknown[]) => unknown;

const views = new WeakMap<object, object>();
const originals = new WeakMap<object, object>();

/** Through these, a value could decide a comparison, pose as a spy or get the library's objects. */
const hooks = new Set<PropertyKey>([
  ...["asymmetricMatch", "isEqualNode", "_isMockFunction", "$$typeof"],
  ...["@@__IMMUTABLE_KEYED__@@", "@@__IMMUTABLE_SET__@@", Symbol.species],
  ...[Symbol.for("chai/inspect"), Symbol.for("nodejs.util.inspect.custom")],
]);

/** The matchers read these from a spy. */
const spyKeys = new Set<PropertyKey>(["_isMockFunction", "mock", "getMockName"]);

/** The matchers treat values with these tags specially, so no other value may claim one. */
const reservedTag =
  /^(Array|ArrayBuffer|Error|Map|Set|WeakSet|Date|RegExp|String|Number|Boolean|Function|Temporal\..*)$/iu;

const builtIns = Object.entries({ Map, Set, WeakSet, Date, RegExp, String, Number, Boolean });

/** `toThrow` calls the `indexOf` of a message, even if that is not a string. */
const findNothing = (): number => -1;

interface BuiltIn {
  readonly name: string;
  readonly prototype: object;
}

const isObject = (value: unknown): value is object =>
  typeof value === "function" || (typeof value === "object" && value !== null);

/** Lets the matchers see an object as it is. Only the tests' asymmetric matchers need that. */
export function trust<T extends object>(matcher: T): T {
  views.set(matcher, matcher);
  return matcher;
}

/** An object always gets the same view, so that identity can still be compared. */
export function toView(value: unknown): unknown {
  if (!isObject(value) || originals.has(value)) return value;
  let view = views.get(value);
  if (!view) {
    view = createView(value);
    views.set(value, view);
    originals.set(view, value);
  }
  refreshers.get(view)?.();
  return view;
}

export const hasView = (value: unknown): boolean => views.has(value as object);

export function fromView(value: unknown): unknown {
  return originals.get(value as object) ?? value;
}

/** A proxy cannot pass for an error or a buffer. Their views are copies, which these update. */
const refreshers = new WeakMap<object, () => void>();

function createView(value: object): object {
  if (value instanceof ArrayBuffer) {
    const bytes = new Uint8Array(new Uint8Array(value));
    refreshers.set(bytes.buffer, () => bytes.set(new Uint8Array(value)));
    return bytes.buffer;
  }
  const proxy = createProxy(value);
  if (!(value instanceof Error)) return proxy;
  const error = Object.setPrototypeOf(new Error(), proxy) as object;
  refreshers.set(error, () => {
    for (const key of Reflect.ownKeys(error)) Reflect.deleteProperty(error, key);
    for (const key of Reflect.ownKeys(value)) {
      if (!(key in proxy)) continue;
      const enumerable = Object.prototype.propertyIsEnumerable.call(value, key);
      const get = (): unknown => Reflect.get(proxy, key);
      Object.defineProperty(error, key, { configurable: true, enumerable, get });
    }
  });
  return error;
}

function findBuiltIn(value: object): BuiltIn | undefined {
  if (Array.isArray(value)) return Array;
  if (Object.getPrototypeOf(value) === Object.prototype) return undefined;
  const found = builtIns.find(([, type]) => value instanceof type);
  return found && { name: found[0], prototype: found[1].prototype };
}

function createProxy(value: object): object {
  const builtIn = findBuiltIn(value);
  const isArray = builtIn === Array;
  const mock = findMock(value);

  function read(key: PropertyKey): unknown {
    if (mock && key === "mock") return toView(copyRecord(mock));
    if (mock && spyKeys.has(key)) return toView(Reflect.get(mock, key));
    if (hooks.has(key)) return undefined;
    if (key === Symbol.toStringTag) return builtIn?.name ?? readTag(value);
    // A built-in's own methods and size count, whatever the value overrides.
    if (builtIn && key !== "constructor" && key !== "length" && key in builtIn.prototype) {
      const member: unknown = Reflect.get(builtIn.prototype, key, value);
      // An array's methods work on the view itself.
      return isArray && typeof member === "function" ? member : toView(member);
    }
    const member: unknown = Reflect.get(value, key);
    return toView(key === "indexOf" && typeof member === "function" ? findNothing : member);
  }

  function has(key: PropertyKey): boolean {
    if (mock && spyKeys.has(key)) return true;
    // The library would pass its options to a method called `inspect`.
    return !hooks.has(key) && key !== "inspect" && key in value;
  }

  /**
   * To print a spy's calls, the library clones their objects, and a clone would inherit the hooks
   * of a real prototype. So a proxy in front of that prototype answers as the view does.
   */
  function coverPrototype(): object | null {
    const prototype = Reflect.getPrototypeOf(value);
    if (builtIn || prototype === null || prototype === Object.prototype) return prototype;
    return new Proxy(
      {},
      { get: (_, key) => read(key), has: (_, key) => has(key), getPrototypeOf: () => prototype },
    );
  }

  // The value cannot be the target, because a proxy must report a frozen target as it is.
  const target = typeof value === "function" ? () => {} : isArray ? [] : {};
  return new Proxy(target, {
    get: (_, key) => read(key),
    has: (_, key) => has(key),
    ownKeys: () => Reflect.ownKeys(value),
    getPrototypeOf: coverPrototype,
    getOwnPropertyDescriptor(_, key) {
      if (isArray && key === "length") return { value: read(key), writable: true };
      const found = Reflect.getOwnPropertyDescriptor(value, key);
      if (!found) return undefined;
      // QuickJS drops a getter that this trap reports.
      return {
        configurable: true,
        writable: true,
        enumerable: found.enumerable,
        value: toView(found.value),
      };
    },
    apply(_, self: unknown, args: unknown[]) {
      try {
        return toView(Reflect.apply(value as Callable, fromView(self), args.map(passArgument)));
      } catch (thrown) {
        throw toView(thrown);
      }
    },
  });
}

function readTag(value: object): string | undefined {
  const tag: unknown = Reflect.get(value, Symbol.toStringTag);
  return typeof tag === "string" && !reservedTag.test(tag) ? tag : undefined;
}

/** A callback of the library, as for `then` or `forEach`, must get views too. */
function passArgument(argument: unknown): unknown {
  if (typeof argument !== "function" || originals.has(argument)) return fromView(argument);
  return (...args: unknown[]) => void (argument as Callable)(...args.map(toView));
}
