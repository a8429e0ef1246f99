import { toFileName, toStackName } from "../../contract/module-ids";
import { pow } from "./math";
import { createTimers, type ModuleTimers } from "./module-timers";
import type { Origin } from "./protocol";
import type { Source } from "./stack";
import { UnawaitedPromises, type ResultObserver } from "./unawaited";

/** The compiler's output for a module. See compile/emit.ts. */
export type Factory = (
  exports: object,
  require: (specifier: string) => object,
  pow: (base: unknown, exponent: unknown) => number | bigint,
  result: ResultObserver,
  threw?: (error: unknown) => void,
) => (() => void) | void;

interface Definition {
  readonly file: string;
  readonly factory: Factory;
  readonly imports: Readonly<Record<string, string>>;
}

interface EvaluatedModule {
  readonly exports: object;
  /** The read-only form of the exports. */
  readonly namespace: object;
}

/** Thrown when a broken module is requested. */
class BrokenModule extends Error {}

/** Only a module itself can change its exports. Without a `get` trap, reading costs no call. */
const readOnly: ProxyHandler<object> = {
  set: () => false,
  defineProperty: () => false,
  deleteProperty: () => false,
  setPrototypeOf: () => false,
  preventExtensions: () => false,
};

/** The writable exports behind each module that the tests get. */
const writableExports = new WeakMap<object, object>();

/**
 * Returns the object on which a test can replace a module's exports. Any other value is returned as
 * it is. The test's own module stays read-only, because a call passes it on as `this`.
 */
export const openModule = (value: object): object => writableExports.get(value) ?? value;

/** Lets a test replace exports through another view of a module too. */
export function shareExports(view: object, module: object): object {
  writableExports.set(view, openModule(module));
  return view;
}

export const globalTimers = createTimers();

/** Holds the student's modules, and evaluates them again for each test. */
export class Loader {
  private readonly definitions = new Map<string, Definition>();
  /** The student's files, by their names in stack traces. */
  readonly sources = new Map<string, Source>();
  protected readonly api: object;
  private readonly nodeModules: ReadonlyMap<string, object>;
  /** Modules that do not compile, or that could not be loaded before the tests. */
  private readonly broken = new Set<string>();
  private missed = false;
  private isBeforeTests = false;

  /** @param api the exports of `@reconcile/api` */
  constructor(api: object, nodeModules: ReadonlyMap<string, object> = new Map()) {
    this.api = api;
    this.nodeModules = nodeModules;
  }

  /** Returns an empty loader that provides the same modules of the platform. */
  createSibling(): Loader {
    return new Loader(this.api, this.nodeModules);
  }

  /** @param factory null for a file that does not compile */
  define(
    id: string,
    factory: Factory | null,
    imports: Readonly<Record<string, string>>,
    origin?: Origin,
  ): void {
    if (factory === null) return void this.broken.add(id);
    if (typeof factory !== "function") throw new TypeError(`module "${id}" is no factory`);
    const file = toFileName(id);
    this.definitions.set(id, { file, factory, imports });
    this.sources.set(toStackName(file), { file });
    if (origin) this.sources.set(origin.address, { file, asyncBounds: origin.asyncBounds });
  }

  /**
   * Evaluates all modules that do not depend on a broken one. A module that throws becomes broken.
   * @returns their exceptions
   */
  evaluateAll(): unknown[] {
    const student = this.evaluate(new UnawaitedPromises());
    const exceptions: unknown[] = [];
    this.isBeforeTests = true;
    for (const id of this.definitions.keys()) {
      try {
        void student[id];
      } catch (thrown) {
        if (!(thrown instanceof BrokenModule)) exceptions.push(thrown);
      }
    }
    this.isBeforeTests = false;
    return exceptions;
  }

  /**
   * Whether a broken module was requested since the last call, even if the exception was caught.
   */
  missedOne(): boolean {
    const { missed } = this;
    this.missed = false;
    return missed;
  }

  /**
   * Returns the modules. Each is evaluated on first use, because most tests need only a few.
   * @param threw is called with each exception that leaves a constructor
   */
  evaluate(
    promises: UnawaitedPromises,
    threw?: (error: unknown) => void,
    timers: ModuleTimers = globalTimers,
  ): Record<string, object> {
    const evaluated = new Map<string, EvaluatedModule>();
    const load = (id: string): EvaluatedModule => {
      if (this.broken.has(id)) {
        this.missed = true;
        throw new BrokenModule(`${toFileName(id)} could not be loaded.`);
      }
      const known = evaluated.get(id);
      if (known) return known;
      const definition = this.definitions.get(id);
      const exports = {};
      const module = { exports, namespace: new Proxy(exports, readOnly) };
      // Register it first, so that modules in an import cycle see its partial exports.
      evaluated.set(id, module);
      if (definition) {
        const { factory, imports } = definition;
        const require = (specifier: string): object => {
          const target = Object.hasOwn(imports, specifier) ? imports[specifier] : undefined;
          if (target === undefined)
            throw new Error(`"${String(specifier).slice(0, 100)}" cannot be imported.`);
          // An empty target stands for `@reconcile/api`.
          if (target === "") return this.api;
          return this.nodeModules.get(target) ?? load(target).namespace;
        };
        require.timers = timers;
        try {
          factory(exports, require, pow, promises.observer(definition.file), threw);
        } catch (thrown) {
          if (this.isBeforeTests) this.broken.add(id);
          throw thrown;
        }
      }
      return module;
    };
    const student: Record<string, object> = {};
    for (const id of new Set([...this.definitions.keys(), ...this.broken])) {
      let module: object | undefined;
      Object.defineProperty(student, id, {
        enumerable: true,
        get: () => (module ??= guardMissingExports(id, load(id))),
      });
    }
    return student;
  }
}

/** Thrown when a test uses a name that a module does not export. */
export class MissingExport extends Error {}

/**
 * Wraps a module for tests, so that a missing export is reported by name instead of as "undefined
 * is not a constructor".
 */
function guardMissingExports(id: string, { exports, namespace }: EvaluatedModule): object {
  const module = new Proxy(namespace, {
    get(target, key) {
      // A module without exports lacks this mark, which compiled imports look for.
      if (key === "__esModule") return true;
      if (typeof key === "string" && !(key in target))
        throw new MissingExport(`${toFileName(id)} does not export "${key}".`);
      return Reflect.get(target, key) as unknown;
    },
  });
  writableExports.set(module, exports);
  return module;
}
