import { inexactMath, lastMatchProperties } from "../../contract/language/unavailable";
import { installDate } from "./date";
import { installLocale } from "./locale";
import * as math from "./math";
import { redefine, unavailable } from "./redefine";
import { sorting } from "./sort";
import { structuredClone } from "./structured-clone";

/**
 * Replaces the built-ins whose results depend on the engine, the run or the locale, and disables
 * all ways to create code from strings. Each replacement gives the standard's result or throws.
 * Call this before any student code runs.
 */
export function replaceBuiltins(realm: typeof globalThis): void {
  for (const name of ["exp", "log", "log2", "log10"] as const)
    redefine(Math, { [name]: (x: number) => math[name](+x) });
  redefine(Math, { pow: (base: number, exponent: number) => math.pow(+base, +exponent) });
  for (const name of [...inexactMath, "random"])
    redefine(Math, { [name]: unavailable(`Math.${name}`) });
  redefine(Array.prototype, sorting);
  redefine(realm, { structuredClone, queueMicrotask });
  installDate(realm);
  installLocale();
  disableCodeFromText();
  removeStackHooks();
}

/** The callback's exception becomes an unhandled rejection, which every host reports. */
function queueMicrotask(callback: () => void): void {
  if (typeof callback !== "function") throw new TypeError("queueMicrotask needs a function.");
  void Promise.resolve().then(() => void callback());
}

/**
 * Makes `Function("…")` and its async and generator variants throw. `f instanceof Function` still
 * works.
 */
function disableCodeFromText(): void {
  for (const sample of [
    function () {},
    function* () {},
    async function () {},
    async function* () {},
  ]) {
    const prototype = Object.getPrototypeOf(sample) as object;
    const Refuse = unavailable("Function()", TypeError);
    Object.defineProperty(Refuse, "prototype", { value: prototype, writable: false });
    Object.defineProperty(Refuse, "name", { value: "Function" });
    redefine(prototype, { constructor: Refuse });
    if (prototype === Function.prototype) redefine(globalThis, { Function: Refuse });
  }
  redefine(Function.prototype, { toString: () => "[source hidden]" });
}

/** Removes the hooks that expose other code's stack frames, and the static state of RegExp. */
function removeStackHooks(): void {
  for (const name of ["captureStackTrace", "prepareStackTrace"])
    Reflect.deleteProperty(Error, name);
  Object.defineProperty(Error, "prepareStackTrace", {
    value: undefined,
    writable: false,
    configurable: false,
  });
  Object.defineProperty(Error, "stackTraceLimit", {
    // Keep stack traces off if the host has turned them off.
    value: Error.stackTraceLimit === 0 ? 0 : 30,
    writable: false,
    configurable: false,
  });
  for (const key of Reflect.ownKeys(RegExp)) {
    if (typeof key === "string" && !["prototype", "length", "name", "escape"].includes(key))
      Reflect.deleteProperty(RegExp, key);
  }
  // Firefox does not let these be replaced, and Object.defineProperty would throw there.
  for (const key of lastMatchProperties)
    Reflect.defineProperty(RegExp, key, { get: unavailable(`RegExp.${key}`), configurable: true });
}
