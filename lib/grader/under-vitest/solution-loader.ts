import { createRequire } from "node:module";
import path from "node:path";
import { listModuleIds } from "../../contract/module-ids";
import { globalTimers, Loader } from "../harness/loader";
import type { ModuleTimers } from "../harness/module-timers";
import { createAliasResolver, findLab } from "./solved-files";

type Evaluate = (
  timers: ModuleTimers,
  module: { exports: object },
  require: (specifier: string) => unknown,
) => void;

const requireInNode = createRequire(import.meta.url);

/** By the module's id. Vitest loads its modules again for each test file, so they belong to one lab. */
const factories = new Map<string, Evaluate>();

export function registerFactory(id: string, evaluate: Evaluate): void {
  factories.set(id, evaluate);
}

/**
 * Provides the modules of each life, and `t.afresh()`. They must be evaluated at once, which Vitest's
 * own loader cannot do.
 */
export class SolutionLoader extends Loader {
  readonly #resolveAlias: ((specifier: string) => string | undefined) | undefined;

  /** @param api the exports of `@reconcile/api` */
  constructor(testFile: string, api: object) {
    super(api);
    const lab = findLab(testFile);
    this.#resolveAlias = lab ? createAliasResolver(lab) : undefined;
  }

  override evaluate(
    _promises?: unknown,
    _threw?: unknown,
    timers = globalTimers,
  ): Record<string, object> {
    const modules = new Map<string, { exports: object }>();
    const load = (id: string): object => {
      const module = modules.get(id) ?? { exports: {} };
      if (modules.has(id)) return module.exports;
      modules.set(id, module);
      factories.get(id)?.(timers, module, (specifier) => {
        if (specifier === "@reconcile/api") return this.api;
        const candidates = listModuleIds(path.posix.join(path.posix.dirname(id), specifier));
        const target = specifier.startsWith(".")
          ? candidates.find((each) => factories.has(each))
          : this.#resolveAlias?.(specifier);
        return target ? load(target) : requireInNode(specifier);
      });
      return module.exports;
    };
    const student = {};
    for (const id of factories.keys()) Object.defineProperty(student, id, { get: () => load(id) });
    return student;
  }
}
