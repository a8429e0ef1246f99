/**
 * A test imports the student's modules once, but each life of a process has its own copy of them.
 * So what the test imports leads to the copy of the life that uses it.
 */
import { Lives } from "./lives";

type Callable = (...args: unknown[]) => unknown;

/** The forwarder of each shared function, and how each forwarder finds the current life's copy. */
const forwarders = new WeakMap<object, Callable>();
const finders = new WeakMap<object, () => Callable>();

/**
 * Reads an export for a test file that simulates.
 * @param shared the module as the file has loaded it
 */
export function readExport(id: string, shared: object, name: PropertyKey): unknown {
  const findLifeCopy = (): unknown =>
    Reflect.get(Lives.active?.findModules()?.[id] ?? shared, name);
  const value: unknown = Reflect.get(shared, name);
  return typeof value === "function"
    ? forwardTo(findLifeCopy as () => Callable, value as Callable)
    : findLifeCopy();
}

/** A test may pass a class, a static method or a function around before a process uses it. */
function forwardTo(findLifeCopy: () => Callable, shared: Callable): Callable {
  const known = forwarders.get(shared);
  if (known) return known;
  const forwarder: Callable = new Proxy(shared, {
    apply: (_, self: unknown, args: unknown[]) =>
      Reflect.apply(findLifeCopy(), finders.get(self as object)?.() ?? self, args),
    construct(_, args: unknown[], newTarget) {
      if (newTarget === forwarder) return Reflect.construct(findLifeCopy(), args) as object;
      // The test's subclass inherits its methods from the shared class.
      return Reflect.construct(shared, args, newTarget) as object;
    },
    get(_, key): unknown {
      if (key === Symbol.hasInstance) return isInstance;
      const member = Reflect.getOwnPropertyDescriptor(shared, key);
      // A proxy must report a fixed property, such as `prototype`, as it is.
      if (member?.configurable === false) return Reflect.get(shared, key);
      const findMember = (): Callable => Reflect.get(findLifeCopy(), key) as Callable;
      const isMethod = Lives.active && typeof member?.value === "function";
      return isMethod ? forwardTo(findMember, member.value as Callable) : findMember();
    },
    set: (_, key, value) => Reflect.set(findLifeCopy(), key, value),
  });

  /** The copies of a class have nothing in common but their name. */
  function isInstance(this: Callable, value: unknown): boolean {
    if (Function.prototype[Symbol.hasInstance].call(this, value)) return true;
    return this === forwarder && listClassNames(value).includes(shared.name);
  }
  forwarders.set(shared, forwarder);
  finders.set(forwarder, findLifeCopy);
  return forwarder;
}

function listClassNames(value: unknown): unknown[] {
  const prototype = Object(value) === value && Reflect.getPrototypeOf(value as object);
  return prototype ? [prototype.constructor?.name, ...listClassNames(prototype)] : [];
}

/** Returns a view of a module whose exports are those of {@link readExport}. */
export function viewModule(id: string, shared: object): object {
  return new Proxy(shared, { get: (_, name) => readExport(id, shared, name) });
}
