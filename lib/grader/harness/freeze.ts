/** Engines throw these even after their globals are removed, so they are captured before that. */
const engineErrors = ["InternalError", "SuppressedError"].flatMap(
  (name) => (Reflect.get(globalThis, name) as ErrorConstructor | undefined) ?? [],
);

/** Built-ins that are not reachable from any global. */
function listHiddenBuiltIns(): object[] {
  const prototypeOf = (value: object) => Object.getPrototypeOf(value) as object;
  const iterators = [
    [][Symbol.iterator](),
    new Map()[Symbol.iterator](),
    new Set()[Symbol.iterator](),
    ""[Symbol.iterator](),
    "".matchAll(/x/g),
  ];
  const functions = [function () {}, function* () {}, async function () {}, async function* () {}];
  return [...iterators, ...functions, ...listIteratorHelpers()].map(prototypeOf);
}

/** The iterators that `Iterator`'s helper methods return, if the engine has them. */
function listIteratorHelpers(): object[] {
  const values: Iterator<number> & { map?: (each: (value: number) => number) => object } = [
    1,
  ].values();
  const from = (globalThis as { Iterator?: { from?: (source: object) => object } }).Iterator?.from;
  const foreign = { next: () => ({ done: true, value: undefined }) };
  return [...(values.map ? [values.map((value) => value)] : []), ...(from ? [from(foreign)] : [])];
}

/**
 * If a prototype is frozen, assigning one of its names on an instance fails (`this.name =
 * "MyError"`). This turns each value into an accessor whose setter defines the property on the
 * instance.
 * @returns the values, which a walk over properties no longer finds
 */
function allowOverriding(prototype: object): unknown[] {
  const values: unknown[] = [];
  for (const key of Reflect.ownKeys(prototype)) {
    const found = Object.getOwnPropertyDescriptor(prototype, key);
    if (!found || !("value" in found) || !found.configurable) continue;
    const value: unknown = found.value;
    values.push(value);
    Object.defineProperty(prototype, key, {
      configurable: false,
      enumerable: found.enumerable ?? false,
      get() {
        return value;
      },
      set(this: unknown, newValue: unknown) {
        if (
          this === prototype ||
          (typeof this !== "object" && typeof this !== "function") ||
          this === null
        ) {
          throw new TypeError(`"${String(key)}" of a built-in cannot be changed in a lab.`);
        }
        Object.defineProperty(this, key, {
          value: newValue,
          writable: true,
          enumerable: true,
          configurable: true,
        });
      },
    });
  }
  return values;
}

/**
 * Freezes an object. Some hosts' global objects and buffers must be locked property by property.
 */
function lock(value: object): void {
  try {
    Object.freeze(value);
  } catch {
    for (const key of Reflect.ownKeys(value)) {
      const property = Reflect.getOwnPropertyDescriptor(value, key);
      if (property) {
        Reflect.defineProperty(value, key, {
          configurable: false,
          ...("value" in property ? { writable: false } : {}),
        });
      }
    }
    Reflect.preventExtensions(value);
  }
}

/**
 * Freezes everything that is reachable from the global object and from `more`, through properties,
 * accessors and prototypes. Student code then cannot change how other code behaves.
 *
 * We do not use SES (Hardened JavaScript), which is large and does not make code deterministic.
 */
export function freezeRealm(realm: typeof globalThis, more: readonly object[]): void {
  const pending: unknown[] = [realm, ...listHiddenBuiltIns(), ...more];
  for (const constructor of [
    Object,
    Error,
    AggregateError,
    EvalError,
    RangeError,
    ReferenceError,
    SyntaxError,
    TypeError,
    URIError,
    ...engineErrors,
  ]) {
    pending.push(...allowOverriding(constructor.prototype));
  }
  const seen = new Set<object>();
  while (pending.length > 0) {
    const value = pending.pop();
    if (
      (typeof value !== "object" && typeof value !== "function") ||
      value === null ||
      seen.has(value)
    )
      continue;
    seen.add(value);
    pending.push(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value)) {
      const property = Object.getOwnPropertyDescriptor(value, key);
      if (property) pending.push(property.value, property.get, property.set);
    }
    lock(value);
  }
}
