import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { compileFunction } from "node:vm";
import { transformSync } from "esbuild";
import { moduleTimerNames } from "../../contract/language/timers";
import { listModuleIds, toFileName } from "../../contract/module-ids";
import { globalTimers, Loader } from "../harness/loader";
import type { ModuleTimers } from "../harness/module-timers";
import { createAliasResolver, findLab, findSolvedFile, listSolvedModules } from "./solved-files";

type Evaluate = (
  timers: ModuleTimers,
  module: { exports: object },
  require: (specifier: string) => unknown,
) => void;

const requireInNode = createRequire(import.meta.url);

/**
 * Provides the modules of each life, and `t.afresh()`. They must be evaluated at once, which Vitest's
 * own loader cannot do. The source maps keep breakpoints working.
 */
export class SolutionLoader extends Loader {
  readonly #lab: string | undefined;
  readonly #ids: readonly string[];
  readonly #resolveAlias: ((specifier: string) => string | undefined) | undefined;
  readonly #compiled = new Map<string, Evaluate>();

  /** @param api the exports of `@reconcile/api` */
  constructor(testFile: string, api: object) {
    super(api);
    this.#lab = findLab(testFile);
    this.#ids = this.#lab ? listSolvedModules(this.#lab) : [];
    this.#resolveAlias = this.#lab ? createAliasResolver(this.#lab) : undefined;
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
      this.#compile(id)(timers, module, (specifier) => {
        if (specifier === "@reconcile/api") return this.api;
        const candidates = listModuleIds(path.posix.join(path.posix.dirname(id), specifier));
        const target = specifier.startsWith(".")
          ? candidates.find((each) => this.#ids.includes(each))
          : this.#resolveAlias?.(specifier);
        return target ? load(target) : requireInNode(specifier);
      });
      return module.exports;
    };
    const student = {};
    for (const id of this.#ids) Object.defineProperty(student, id, { get: () => load(id) });
    return student;
  }

  #compile(id: string): Evaluate {
    const known = this.#compiled.get(id);
    if (known) return known;
    const filename = findSolvedFile(this.#lab ?? "", toFileName(id)) ?? id;
    const { code } = transformSync(readFileSync(filename, "utf8"), {
      loader: "ts",
      format: "cjs",
      target: "es2022",
      sourcefile: path.basename(filename),
      sourcemap: "inline",
      keepNames: true,
      // Inside the block, the file may declare a name that is also a timer's.
      banner: `"use strict";var{${moduleTimerNames.join()}}=__timers;{`,
      footer: "}",
    });
    const evaluate = compileFunction(code, ["__timers", "module", "require"], {
      filename,
    }) as Evaluate;
    this.#compiled.set(id, evaluate);
    return evaluate;
  }
}
