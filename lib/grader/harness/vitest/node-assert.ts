/** `node:assert`. Student code gets the library itself, and tests get a copy that records failures. */
import { equals, iterableEquality } from "@vitest/expect";
// The bundler takes this from the package `assert`, which is Node's module for browsers.
import library from "assert";
import { namespaceOf } from "../namespace";
import { Assertions } from "./assertions";
import { assertModule } from "./names";
import { toView } from "./views";

type Check = (...args: unknown[]) => unknown;

// The library loads its comparisons on first use, which must be before the realm is frozen.
library.deepEqual([], []);

// QuickJS keeps ten frames by default, and the library's own would fill them.
Error.stackTraceLimit = 30;

const toModule = (assert: object): object => namespaceOf({ ...assert, default: assert });

export const nodeModules: ReadonlyMap<string, object> = new Map([
  ["node:assert", toModule(library)],
  ["node:assert/strict", toModule(library.strict)],
]);

/** Records the failure, so that the test fails even if student code catches it. */
function fail(thrown: unknown, name: string): never {
  if (!(thrown instanceof library.AssertionError)) throw Assertions.current.record(thrown, name);
  const { message, expected, actual, stack } = thrown;
  const hasValues = /\.(strict|deep|deepStrict)?Equal$/i.test(name);
  const values = hasValues ? { expected: toView(expected), actual: toView(actual) } : {};
  throw Assertions.current.record(Object.assign(new Error(message), values, { stack }), name);
}

/** The error that `throws` or `rejects` gets is expected, even if it has left a test's function. */
function expectError(source: unknown): unknown {
  const handle = (error: unknown): never => {
    Assertions.current.markHandled(error);
    throw error;
  };
  const watch = (value: unknown): unknown =>
    value instanceof Promise ? value.catch(handle) : value;
  if (typeof source !== "function") return watch(source);
  return () => {
    try {
      return watch((source as Check)());
    } catch (error) {
      return handle(error);
    }
  };
}

/** The library calls a Set's or a Map's own methods, so the views have to be equal as well. */
function deepStrictEqual(actual: unknown, expected: unknown, message?: string): void {
  library.deepStrictEqual(actual, expected, message);
  if (equals(toView(actual), toView(expected), [iterableEquality])) return;
  throw new library.AssertionError({ actual, expected, message, operator: "deepStrictEqual" });
}

function guard(key: string, original: Check): Check {
  const name = `assert.${key}`;
  const check = original === library.deepStrictEqual ? (deepStrictEqual as Check) : original;
  return (...args) => {
    const assertions = Assertions.current;
    assertions.hasAsserted = true;
    if (key === "throws" || key === "rejects") args[0] = expectError(args[0]);
    try {
      const result = check(...args);
      if (!(result instanceof Promise)) return undefined;
      const settled = result.catch((thrown: unknown) => fail(thrown, name));
      assertions.pending.push(settled.catch(() => {}));
      return settled;
    } catch (thrown) {
      return fail(thrown, name);
    }
  };
}

function guardAll(assert: object): Check {
  const guarded = guard("ok", assert as Check);
  for (const [key, member] of Object.entries(assert))
    Reflect.set(guarded, key, /^[a-z]/.test(key) ? guard(key, member as Check) : member);
  return guarded;
}

const strict = guardAll(library.strict);
const loose = Object.assign(guardAll(library), { strict });
Object.assign(strict, { strict });

/** Tests are compiled to CommonJS, in which the function itself is the module. */
export function findAssertForTests(specifier: string): object | undefined {
  if (!assertModule.test(specifier)) return undefined;
  return specifier.endsWith("strict") ? strict : loose;
}
