import { redefine, unavailable } from "./redefine";

/** The globals of a lab. All others are removed, so that nothing of the host remains. */
const keptGlobals = new Set([
  "globalThis",
  "undefined",
  "NaN",
  "Infinity",
  "parseFloat",
  "parseInt",
  "isFinite",
  "isNaN",
  "encodeURI",
  "encodeURIComponent",
  "decodeURI",
  "decodeURIComponent",
  "Object",
  "Function",
  "Boolean",
  "Symbol",
  "Number",
  "BigInt",
  "String",
  "RegExp",
  "Date",
  "Math",
  "JSON",
  "Reflect",
  "Proxy",
  "Array",
  "Map",
  "Set",
  "WeakMap",
  "WeakSet",
  "Promise",
  "Iterator",
  "ArrayBuffer",
  "DataView",
  "Int8Array",
  "Uint8Array",
  "Uint8ClampedArray",
  "Int16Array",
  "Uint16Array",
  "Int32Array",
  "Uint32Array",
  "Float32Array",
  "Float64Array",
  "BigInt64Array",
  "BigUint64Array",
  "Error",
  "AggregateError",
  "EvalError",
  "RangeError",
  "ReferenceError",
  "SyntaxError",
  "TypeError",
  "URIError",
]);

/**
 * These globals exist, and throw when they are called. The others are undefined, so that code can
 * test for them with `typeof`, and engine-messages.ts explains their ReferenceError.
 */
const refusingGlobals = [
  "setTimeout",
  "setInterval",
  "setImmediate",
  "requestAnimationFrame",
  "fetch",
  "eval",
  "require",
];

/**
 * Deletes the host's globals, including inherited ones, and replaces common ones with explanations.
 */
export function reduceGlobals(realm: typeof globalThis): void {
  for (
    let holder: object | null = realm;
    holder && holder !== Object.prototype;
    holder = Object.getPrototypeOf(holder) as object | null
  ) {
    for (const key of Reflect.ownKeys(holder)) {
      if (typeof key === "string" && keptGlobals.has(key) && holder === realm) continue;
      if (holder !== realm && key === "constructor") continue;
      if (!Reflect.deleteProperty(holder, key)) Reflect.set(holder, key, undefined);
    }
  }
  for (const name of refusingGlobals) redefine(realm, { [name]: unavailable(name) });
}
