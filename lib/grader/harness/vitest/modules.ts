/** Evaluates a test file and its helpers against one copy of the student's modules. */
import { Assertions } from "./assertions";
import type { Collector } from "./collect";
import { assert, expect } from "./expect";
import { openSpy } from "./spies";
import { createVi, type Timeouts } from "./vi";

/** A test file or a helper, as publish/vitest/plugin.ts compiles it. */
export interface TestModule {
  readonly evaluate: (globals: Record<string, unknown>) => void;
  /** For each specifier: the id of a student's module, or a helper. */
  readonly imports: () => Readonly<Record<string, string | TestModule>>;
}

/** The build inserts calls of these into test files. See publish/vitest/guards.ts. */
const guards = {
  openSpy,
  markHandled: (error: unknown): void => Assertions.current.markHandled(error),
  adoptThenable,
};

/** A `then` of student code could ignore the test's callback, and with it the assertions. */
function adoptThenable(value: unknown): unknown {
  if (Object(value) !== value) return value;
  return new Promise((resolve, reject) => {
    (value as PromiseLike<unknown>).then(resolve, reject);
  });
}

export function evaluateTestFile(
  file: TestModule,
  student: Record<string, object>,
  collector: Collector,
  timeouts: Timeouts,
): void {
  const vi = createVi(timeouts);
  const shared = { expect, assert, vi, jest: vi };
  const vitest = { ...collector.createApi("vitest"), ...shared };
  const jest = { ...collector.createApi("jest"), ...shared };
  const globals = { ...jest, global: globalThis, process: { env: {} }, __guards: guards };
  const evaluated = new Map<TestModule, { exports: object }>();

  function load(source: TestModule): object {
    const known = evaluated.get(source);
    if (known) return known.exports;
    const module = { exports: {} };
    evaluated.set(source, module);
    const require = (specifier: string): object | undefined => {
      const target = source.imports()[specifier];
      if (target === undefined) return specifier === "vitest" ? vitest : jest;
      return typeof target === "string" ? asEsModule(student[target] ?? {}) : load(target);
    };
    source.evaluate({ ...globals, require, module, exports: module.exports });
    return module.exports;
  }
  load(file);
}

/** A module without exports lacks the mark that the compiled imports look for. */
function asEsModule(exports: object): object {
  return new Proxy(exports, {
    get: (_, key): unknown => key === "__esModule" || Reflect.get(exports, key),
  });
}
