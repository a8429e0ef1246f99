import type { Indexer, Pod } from "@reconcile/api";
import { checkReturnType, type ExpectedType } from "@/labs/world/testing/return-type";
import type { Context } from "./student";

const array: ExpectedType = {
  name: { en: "an array, such as `[...values]`", zh: "数组，例如 `[...values]`" },
  includes: Array.isArray,
};

const arrayMethods = new Set([
  "list",
  "listKeys",
  "index",
  "byIndex",
  "indexKeys",
  "listIndexFuncValues",
]);

/** Wraps a store, so that the test fails if a method that must return an array does not. */
export function checkArrays(t: Context, store: Indexer<Pod>): Indexer<Pod> {
  return new Proxy(store, {
    get(_, name: keyof Indexer<Pod>): unknown {
      const method: unknown = Reflect.get(store, name);
      if (typeof method !== "function") return method;
      return (...args: unknown[]): unknown => {
        const result: unknown = method.apply(store, args);
        return arrayMethods.has(name) ? checkReturnType(t, name, array, result) : result;
      };
    },
  });
}
