/** These functions observe calls, and leave their results, errors and timing as they are. */

type ArgumentsOf<F> = F extends (...args: infer A) => unknown ? A : never;
type ResultOf<F> = F extends (...args: infer _) => infer R ? Awaited<R> : never;
type Constructor = new (...args: never[]) => object;

/** A student's code may return something that a probe can't describe. That must not stop it. */
function runObserver<T>(observe: () => T): T | undefined {
  try {
    return observe();
  } catch {
    return undefined;
  }
}

function replaceProperty(target: object, key: PropertyKey, value: unknown): void {
  Reflect.defineProperty(target, key, { value, configurable: true, writable: true });
}

/**
 * Calls `before` ahead of each call of a function or method. It may replace arguments, and may
 * return a function that gets the call's result, after a promise has resolved.
 */
export function watchCalls<T extends object, K extends keyof T>(
  target: T,
  key: K,
  before: (args: ArgumentsOf<T[K]>) => ((result: ResultOf<T[K]>) => void) | void,
): void {
  const original = target[key];
  if (typeof original !== "function") return;
  replaceProperty(target, key, function (this: unknown, ...args: unknown[]): unknown {
    const after = runObserver(() => before(args as ArgumentsOf<T[K]>));
    const result: unknown = Reflect.apply(original, this, args);
    if (!after) return result;
    const finish = (value: unknown): void => runObserver(() => after(value as ResultOf<T[K]>));
    // The caller gets the original promise, and handles its rejection.
    if (result instanceof Promise) result.then(finish, () => {});
    else finish(result);
    return result;
  });
}

export function watchResults<T extends object, K extends keyof T>(
  target: T,
  key: K,
  after: (result: ResultOf<T[K]>, args: ArgumentsOf<T[K]>) => void,
): void {
  watchCalls(target, key, (args) => (result) => after(result, args));
}

/** Passes on the error of each call whose promise is rejected. */
export function watchRejections<T extends object, K extends keyof T>(
  target: T,
  key: K,
  after: (error: Error, args: ArgumentsOf<T[K]>) => void,
): void {
  const original = target[key];
  if (typeof original !== "function") return;
  replaceProperty(target, key, function (this: unknown, ...args: unknown[]): unknown {
    const result: unknown = Reflect.apply(original, this, args);
    const finish = (error: Error): void =>
      runObserver(() => after(error, args as ArgumentsOf<T[K]>));
    if (result instanceof Promise) result.catch(finish);
    return result;
  });
}

/**
 * Passes on each new instance of a class. Probes watch instances instead of prototypes, because a
 * student may write a method as a field.
 * @param before may replace the constructor's arguments
 */
export function watchInstances<K extends string, T extends Record<K, Constructor>>(
  exports: T,
  key: K,
  after: (instance: InstanceType<T[K]>, args: ConstructorParameters<T[K]>) => void,
  before?: (args: ConstructorParameters<T[K]>) => void,
): void {
  if (typeof exports[key] !== "function") return;
  const watched = new Proxy(exports[key], {
    construct(original, args: ConstructorParameters<T[K]>, subclass) {
      runObserver(() => before?.(args));
      const instance = Reflect.construct(original, args, subclass) as InstanceType<T[K]>;
      runObserver(() => after(instance, args));
      return instance;
    },
  });
  replaceProperty(exports, key, watched);
}

/** Returns an object that forwards to a shared one, so that one caller's calls can be watched. */
export function createForwarder<T extends object>(shared: T): T {
  return new Proxy({} as T, {
    get(watched, key): unknown {
      if (Object.hasOwn(watched, key)) return Reflect.get(watched, key);
      const value: unknown = Reflect.get(shared, key);
      return typeof value === "function" ? value.bind(shared) : value;
    },
  });
}

/** Passes on the items of a collection, or those that its caller has taken from a generator. */
export function watchItems<T>(iterable: Iterable<T>, after: (items: readonly T[]) => void): void {
  if (!("next" in iterable)) return after([...iterable]);
  const generator = iterable as Generator<T>;
  const items: T[] = [];
  watchResults(generator, "next", (step) => (step.done ? after(items) : items.push(step.value)));
  watchResults(generator, "return", () => after(items));
}

/** Passes on a collection's first item, or a generator's as soon as its caller takes it. */
export function watchFirstItem<T>(iterable: Iterable<T>, after: (item: T) => void): void {
  if (!("next" in iterable)) return [...iterable].slice(0, 1).forEach((item) => after(item));
  let taken = 0;
  watchResults(iterable as Generator<T>, "next", (step) => {
    if (!step.done && ++taken === 1) after(step.value);
  });
}

/** Returns a function that creates one value for each object, when it first gets that object. */
export function onceForEach<K extends object, V>(create: (key: K) => V): (key: K) => V {
  const values = new WeakMap<K, V>();
  return (key) => {
    if (!values.has(key)) values.set(key, create(key));
    return values.get(key) as V;
  };
}
