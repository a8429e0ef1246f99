/** Reads objects without running any getter, proxy trap or iterator of the code under test. */
import { unwrapProxy } from "./proxies";

/** These stand for a property whose value only running code could tell. */
export const unreadGetter = Symbol("getter");
export const unreadProxy = Symbol("proxy");

export type FieldReaders = Readonly<Record<string, (instance: object) => unknown>>;

export const typedArrayPrototype = Object.getPrototypeOf(Uint8Array.prototype) as object;

/** The getters of these built-ins, such as `size`, run none of the code under test. */
const harmlessHolders = new Set<object>([
  typedArrayPrototype,
  ...[Map, Set, Error, AggregateError, RangeError, ReferenceError, SyntaxError, TypeError].map(
    ({ prototype }) => prototype,
  ),
]);

/** The readers of the `#private` fields of the classes in a lab's files, by prototype. */
const privateFields = new WeakMap<object, FieldReaders>();

export function registerFields(prototype: object, readers: FieldReaders): void {
  privateFields.set(prototype, readers);
}

/** Lists an object and its prototypes, with each proxy replaced by its target. */
export function listChain(value: object): object[] {
  const chain: object[] = [];
  for (let link: object | null = value; link; link = Reflect.getPrototypeOf(link)) {
    link = unwrapProxy(link);
    // A proxy can close a cycle of prototypes.
    if (chain.includes(link)) break;
    chain.push(link);
  }
  return chain;
}

export function readProperty(value: unknown, key: PropertyKey): unknown {
  const object = Object(value) as object;
  const target = unwrapProxy(object);
  for (const holder of listChain(target)) {
    const property = Reflect.getOwnPropertyDescriptor(holder, key);
    if (!property) continue;
    if (!property.get) return property.value;
    return harmlessHolders.has(holder) ? property.get.call(target) : unreadGetter;
  }
  return target === object ? undefined : unreadProxy;
}

export function listGetters(prototype: object): string[] {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(prototype));
  return properties.filter(([, { get }]) => get).map(([name]) => name);
}

export function readPrivateFields(value: object): [name: string, value: unknown][] {
  const readers = listChain(value).flatMap((link) => Object.entries(privateFields.get(link) ?? {}));
  return readers.flatMap(([name, read]): [string, unknown][] => {
    try {
      return [[name, read(value)]];
    } catch {
      // The constructor has not reached this field yet.
      return [];
    }
  });
}
