/** Creates a value on the first `get`, and again on the first `get` after `end`. */
export function createLazy<T>(make: () => T): { get(): T; end(close: (it: T) => void): void } {
  let instance: { readonly it: T } | undefined;
  return {
    get: () => (instance ??= { it: make() }).it,
    end(close) {
      if (instance) close(instance.it);
      instance = undefined;
    },
  };
}
