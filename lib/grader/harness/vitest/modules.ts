/** Evaluates a test file and its helpers against one copy of the student's modules. */
import { shareExports, type Factory, type Loader } from "../loader";
import type { TestHost } from "../suite";
import { UnawaitedPromises } from "../unawaited";
import type { Collector } from "./collect";
import { assert, expect } from "./expect";
import { guards } from "./guards";
import { readExport } from "./life-exports";
import { simulateModule } from "./names";
import { findAssertForTests } from "./node-assert";
import { createVi, type FileConfig } from "./vi";

interface StudentImport {
  /** The id of the student's module. */
  readonly student: string;
  /** Whether the import's path leads into solution/. */
  readonly namesSolution: boolean;
}

/** A module of Reconcile, such as the kernel. */
interface PlatformModule {
  readonly exports: object;
}

/** A test file or a helper, as publish/vitest/plugin.ts compiles it. */
export interface TestModule {
  readonly evaluate: (globals: Record<string, unknown>) => void;
  /** The target of each specifier. */
  readonly imports: () => Readonly<Record<string, StudentImport | TestModule | PlatformModule>>;
}

/** The compiled solution. Only the server's bundle may have it. */
export type Reference = readonly (readonly [id: string, Factory, Record<string, string>])[];

export interface TestFile {
  readonly module: TestModule;
  /** The ids of the modules for which an import from solution/ gets the reference. */
  readonly compared?: readonly string[];
  readonly reference?: Reference;
}

export function evaluateTestFile(
  file: TestFile,
  host: TestHost,
  collector: Collector,
  config: FileConfig,
): void {
  const vi = createVi(config);
  const common = { expect, assert, vi, jest: vi };
  const vitest = { ...collector.createApi("vitest"), ...common };
  const jest = { ...collector.createApi("jest"), ...common };
  const globals = { ...jest, global: globalThis, process: { env: {} }, __guards: guards };
  const student = host.evaluate();
  const reference = file.reference && evaluateReference(file.reference, host.createLoader());
  const evaluated = new Map<TestModule, { exports: object }>();
  const simulates = importsSimulate(file.module);

  function load(source: TestModule): object {
    const known = evaluated.get(source);
    if (known) return known.exports;
    const module = { exports: {} };
    evaluated.set(source, module);
    const require = (specifier: string): object | undefined => {
      const target = source.imports()[specifier];
      if (specifier === "vitest") return vitest;
      if (target === undefined) return findAssertForTests(specifier) ?? jest;
      if ("evaluate" in target) return load(target);
      if ("exports" in target) return target.exports;
      const isCompared = target.namesSolution && file.compared?.includes(target.student);
      if (isCompared) return reference?.[target.student];
      const shared = student[target.student];
      return simulates && shared ? viewForTests(target.student, shared) : shared;
    };
    source.evaluate({ ...globals, require, module, exports: module.exports });
    return module.exports;
  }
  load(file.module);
}

function importsSimulate(root: TestModule): boolean {
  const modules = new Set([root]);
  for (const module of modules) {
    for (const [specifier, target] of Object.entries(module.imports())) {
      if (specifier === simulateModule) return true;
      if ("evaluate" in target) modules.add(target);
    }
  }
  return false;
}

function viewForTests(id: string, shared: object): object {
  const get = (_: object, name: PropertyKey): unknown => readExport(id, shared, name);
  return shareExports(new Proxy(shared, { get }), shared);
}

function evaluateReference(reference: Reference, loader: Loader): Record<string, object> {
  for (const [id, factory, imports] of reference) loader.define(id, factory, imports);
  return loader.evaluate(new UnawaitedPromises());
}
