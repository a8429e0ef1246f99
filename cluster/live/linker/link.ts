import * as api from "@reconcile/api";
import * as sim from "@/lib/sim";
import type { Factory } from "@/lib/grader/harness/loader";
import { pow } from "@/lib/grader/harness/math";
import { ignoreResult } from "@/lib/grader/harness/unawaited";
import type { Programs } from "@/cluster/kubernetes/cluster";
import type { RaftPrograms } from "@/cluster/kubernetes/etcd/raft-node";
import { moduleId } from "./module-id";

/** A compiled module. `imports` maps each specifier to a module's id. */
export interface Module {
  /** A function expression, or its value where there is no `eval`. */
  readonly code: string | Factory;
  readonly imports: Readonly<Record<string, string>>;
  /** Only for our own modules that may write objects: pairs of a call's offset in `code` and its line in the source. */
  readonly lines?: readonly number[] | undefined;
  /** A demonstration gets the exports of this module, or of its replacement, before any importer. */
  readonly onLoad?: (
    exports: object,
    replacement: Module | undefined,
    load: (id: string) => object,
    entry: string,
  ) => void;
}

/** `programs.ts` and all that it imports, by path without the extension. */
export type ModuleTable = Readonly<Record<string, Module>>;

/** What the grader's compiler made of the files that a student writes, by lab. */
export type Replacements = Readonly<Record<string, readonly Replacement[]>>;

interface Replacement extends Module {
  readonly id: string;
  /** Tells two deployments of a part apart, even if their compiled code is the same. */
  readonly revision?: string;
  /** The lines that are still the starter's. A finale blames none of them. */
  readonly givenLines?: readonly number[];
}

export const entryId = "cluster/kubernetes/processes/programs";
export const shellId = "cluster/shell/index";
export const linearRegExpId = "cluster/kubernetes/apiserver/linear-regexp";
export const standaloneId = "cluster/real-cluster/programs";
/** Evaluated once, so that all parts agree on classes such as StatusError. */
export const sharedModules: Readonly<Record<string, object>> = {
  "labs/api/index": api,
  "lib/sim/index": sim,
};

export const raftIds = {
  election: moduleId("raft-election", "raft"),
  log: moduleId("raft-log", "server"),
};

const factories = new WeakMap<Module, Factory>();

/** @param url the module's name in stack traces */
function factoryOf(module: Module, url: string): Factory {
  if (typeof module.code !== "string") return module.code;
  if (!factories.has(module))
    factories.set(module, (0, eval)(`${module.code}\n//# sourceURL=${url}`) as Factory);
  return factories.get(module)!;
}

/**
 * Evaluates a student's module that was compiled with `rounds: 0`. The result can be the `code` of a replacement.
 * @param url the module's name in stack traces
 * @param onIteration is called in each iteration of each loop, with the loop's line
 */
export function linkCounted(
  code: string,
  url: string,
  onIteration: (line: number) => void,
): Factory {
  const counted = (0, eval)(`${code}\n//# sourceURL=${url}`) as (loop: unknown) => Factory;
  return counted(onIteration);
}

/**
 * Evaluates the cluster's programs with other files in place of some references. Whatever imports a reference gets the replacement, so a student's
 * informer ends up in every component. This runs the code: call it in a sandbox, or on the machine of the person who wrote it.
 */
export function link(table: ModuleTable, replacements: Replacements): Programs {
  return evaluate(table, replacements, entryId) as Programs;
}

/** As {@link link}, for the programs that `reconcile run` starts. */
export const linkStandalone = (table: ModuleTable, replacements: Replacements): object =>
  evaluate(table, replacements, standaloneId);

/** Each Raft lab is linked by itself. The log lab was tested on the reference's election, and uses members of it that a student's may not have. */
export function linkRaft(table: ModuleTable, replacements: Replacements): RaftPrograms {
  const linkAlone = (lab: string, id: string) =>
    evaluate(table, { [lab]: replacements[lab] ?? [] }, id) as RaftPrograms;
  return {
    Raft: linkAlone("raft-election", raftIds.election).Raft,
    Server: linkAlone("raft-log", raftIds.log).Server,
  };
}

/** Evaluates one module that the cluster's programs don't import, such as a file of the operator lab. */
export const linkModule = (table: ModuleTable, replacements: Replacements, id: string): object =>
  evaluate(table, replacements, id);

/** The cluster bundle's copy of an npm package, which behaves the same in Node, a browser and the server's sandbox. */
export const linkLibrary = (table: ModuleTable, name: string): object => evaluate(table, {}, name);

/** `student/<lab>/<file>.ts` has its source's line numbers. `module/<id>` and `mutant/<id>` need {@link Module.lines}. */
function urlOf(id: string, { code }: Module, isReplaced: boolean): string {
  if (!isReplaced) return `module/${id}`;
  const isStudents = typeof code === "string" && code.includes("//# sourceURL=student/");
  return isStudents ? `${id.replace(/^labs\/(.*?)\/solution/, "student/$1")}.ts` : `mutant/${id}`;
}

/** For each table, the exports of the entries that were evaluated with no replacement. */
const references = new WeakMap<ModuleTable, Map<string, object>>();

/**
 * Our own modules keep no state of a run in their variables, so all clusters in a process share one
 * evaluation of them, and the engine keeps its optimized code. A student's modules may keep state.
 */
function evaluate(table: ModuleTable, replacements: Replacements, entry: string): object {
  if (Object.values(replacements).some((modules) => modules.length > 0))
    return evaluateUncached(table, replacements, entry);
  const evaluated = references.get(table) ?? new Map<string, object>();
  references.set(table, evaluated);
  if (!evaluated.has(entry)) evaluated.set(entry, evaluateUncached(table, {}, entry));
  return evaluated.get(entry)!;
}

function evaluateUncached(table: ModuleTable, replacements: Replacements, entry: string): object {
  const replaced = new Map<string, Module>();
  for (const [lab, modules] of Object.entries(replacements)) {
    for (const { id, code, imports } of modules) {
      const ids = Object.entries(imports).map(([specifier, file]) => [
        specifier,
        file === "" ? "labs/api/index" : moduleId(lab, file),
      ]);
      replaced.set(moduleId(lab, id), { code, imports: Object.fromEntries(ids) });
    }
  }
  const loaded = new Map(Object.entries(sharedModules));
  function load(id: string): object {
    const cached = loaded.get(id);
    if (cached) return cached;
    const module = replaced.get(id) ?? table[id];
    if (!module) throw new Error(`${id}.ts is not a part of the cluster`);
    const exports = {};
    loaded.set(id, exports);
    factoryOf(module, urlOf(id, module, replaced.has(id)))(
      exports,
      (specifier) => load(module.imports[specifier] ?? specifier),
      pow,
      ignoreResult,
    );
    table[id]?.onLoad?.(exports, replaced.get(id), load, entry);
    return exports;
  }
  return load(entry);
}
