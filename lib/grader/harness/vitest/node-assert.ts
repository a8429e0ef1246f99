/** `node:assert`. Student code gets the module itself, and tests get a copy that records failures. */
// The bundler takes this from the package `assert`, which is Node's module for browsers.
import library from "assert";
import { namespaceOf } from "../namespace";
import { looseAssert, strictAssert, type Check } from "./assert-module";
import { Assertions } from "./assertions";
import { assertModule } from "./names";
import { toView } from "./views";

// The library loads its comparisons on first use, which must be before the realm is frozen.
library.deepEqual([], []);

// QuickJS keeps ten frames by default, and the library's own would fill them.
Error.stackTraceLimit = 30;

const toModule = (assert: object): object => namespaceOf({ ...assert, default: assert });

export const nodeModules: ReadonlyMap<string, object> = new Map([
  ["node:assert", toModule(looseAssert)],
  ["node:assert/strict", toModule(strictAssert)],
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

function guard(key: string, check: Check): Check {
  const name = `assert.${key}`;
  return (...args) => {
    const assertions = Assertions.current;
    assertions.begin();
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

function guardAll(assert: Check): Check {
  const guarded = guard("ok", assert);
  for (const [key, member] of Object.entries(assert) as [string, Check][]) {
    const isCheck = /^[a-z]/.test(key);
    Reflect.set(guarded, key, isCheck ? guard(key, member) : member);
  }
  return guarded;
}

const strict = guardAll(strictAssert);
const loose = Object.assign(guardAll(looseAssert), { strict });
Object.assign(strict, { strict });

/** Tests are compiled to CommonJS, in which the function itself is the module. */
export function findAssertForTests(specifier: string): object | undefined {
  if (!assertModule.test(specifier)) return undefined;
  return specifier.endsWith("strict") ? strict : loose;
}
