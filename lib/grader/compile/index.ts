import { LRUCache } from "lru-cache";
import type { Program } from "acorn";
import type { SourceFile } from "typescript";
import { hashString } from "@/lib/sim/random/mix";
import { languageHintLimits, type FoundLanguageHint } from "../../contract/language-hint";
import type { LabManifest } from "../../contract/lab";
import { toModuleId } from "../../contract/module-ids";
import type { SourceFiles, Stop } from "../../contract/report";
import { findLanguageHints, readLabContext, type LabContext } from "../language-hints";
import { explainStop, leavesRoomFor } from "../language-hints/explain";
import { applyEdits, type Edit } from "./edits";
import { emit, type Emitted } from "./emit";
import { checkEarlyErrors, eraseTypes } from "./erase";
import { CompileError } from "./error";
import { link, shapeOf, type LinkedFile, type ModuleShape } from "./imports";
import { parse, parseTree } from "./parse";
import { markResults } from "./promises";
import { collect } from "./sources";
import { markStatements } from "./statements";
import { checkSyntax, type Rewriting } from "./syntax";

/** A student's module, compiled for the harness. */
export interface CompiledModule extends Emitted {
  /** Its path without ".ts". */
  readonly id: string;
  readonly path: string;
  /**
   * A JavaScript expression: a function (exports, require, pow, result) that evaluates the module.
   * It is "null" if the file does not compile, and the tests that need it are not run.
   */
  readonly code: string;
  /**
   * The module id of each import specifier. The harness provides "", for "@reconcile/api", and the
   * ids that start with "node:".
   */
  readonly imports: Readonly<Record<string, string>>;
}

export type CompileResult = {
  /** Python and Go in the student's files. They never keep a file from compiling. */
  readonly habits: readonly FoundLanguageHint[];
} & (
  | { readonly ok: true; readonly modules: readonly CompiledModule[] }
  | {
      readonly ok: false;
      /** The first of `problems`. */
      readonly stop: Stop;
      /** The first error of each file, in the lab's order. */
      readonly problems: readonly Stop[];
      /** All modules if the others can run without the broken ones. Otherwise empty. */
      readonly modules: readonly CompiledModule[];
    }
);

/** The part of a lab's manifest that the compiler needs. */
export type CompiledFor = Pick<LabManifest, "files" | "starter" | "api"> & {
  /**
   * The limit on one file's loop iterations in a run, for engines that cannot count their work.
   * With it, a module's code is a function (loop) that returns the usual function, and `loop(line)`
   * is called when the limit is exceeded.
   */
  readonly rounds?: number;
  /** Leaves out the search for language hints, which is a third of the work, if nobody reads its advice. */
  readonly skipsLanguageHints?: boolean;
};

/** A file that compiles, and can be emitted with further edits. */
export interface CheckedFile {
  readonly path: string;
  readonly text: string;
  readonly isGiven: boolean;
  emit(edits: readonly Edit[]): Emitted;
}

/**
 * Compiles a student's files to CommonJS factories, with the same result in the browser and on the
 * server. Read-only files come from the lab, whatever `files` contains. Never throws: errors in the
 * sources are returned as a "compile-error" stop, with a position if there is one.
 *
 * Every step preserves line numbers, so no source maps are needed. The output is CommonJS, because
 * a worker with an opaque origin cannot resolve import cycles between ES modules.
 *
 * The input is hostile, so no step may take exponential time. That rules out esbuild and sucrase's
 * TypeScript mode: a crafted file of 200 bytes keeps either busy for over 20 s. TypeScript's
 * parser takes about 10 s on the worst input that we know.
 * @param addProbes emits each file with edits of its own
 */
export function compile(
  files: SourceFiles,
  lab: CompiledFor,
  addProbes?: (file: CheckedFile) => Emitted,
): CompileResult {
  let texts: [path: string, text: string][];
  try {
    texts = collect(files, lab);
  } catch (error) {
    const stop = toStop(error, "");
    return { ok: false, stop, problems: [stop], modules: [], habits: [] };
  }
  const problems = new Map<string, Stop>();

  const tryStep = <T>(path: string, step: () => T): T | undefined => {
    try {
      return step();
    } catch (error) {
      problems.set(path, toStop(error, path));
      return undefined;
    }
  };

  const readonlyPaths = new Set(
    lab.files.filter(({ readonly }) => readonly).map(({ path }) => path),
  );
  const prepared = texts.map(([path, text]) => ({
    path,
    text,
    id: toModuleId(path),
    file: tryStep(path, () => prepare(path, text, readonlyPaths.has(path))),
  }));

  const importable = {
    files: new Map(prepared.map((one) => [one.id, one])),
    aliased: lab.files,
    api: lab.api,
  };

  const modules = prepared.map(
    ({ path, text, id, file }): CompiledModule =>
      (file &&
        tryStep(path, () => {
          const imports = link(path, file, importable);
          const emitWith = (edits: readonly Edit[]) => emitFile(file, path, lab.rounds, edits);
          const output = addProbes
            ? addProbes({ path, text, isGiven: file.isGiven, emit: emitWith })
            : emitCached(file, path, lab.rounds);
          return { id, path, ...output, imports };
        })) ?? { id, path, code: "null", asyncBounds: [], imports: {} },
  );

  const searched = lab.skipsLanguageHints ? [] : prepared;
  const labContext = readLabContext(
    searched.map(({ text }) => text),
    lab.api,
  );
  const habits = searched
    .flatMap(({ path, text, file }) => {
      const fileHints = readonlyPaths.has(path)
        ? []
        : getLanguageHints(path, text, file, labContext);
      const error = file ? undefined : problems.get(path);
      return !error || leavesRoomFor(error, fileHints) ? fileHints : [];
    })
    .slice(0, languageHintLimits.count);
  const reported = habits.map(({ habit }) => habit);
  const ordered = texts.flatMap(([path]) => problems.get(path) ?? []);
  // All files that import a name report its missing `export` at the same place.
  const distinct = new Map(ordered.map((problem) => [JSON.stringify(problem), problem]));
  const found = [...distinct.values()].map((problem) => explainStop(problem, reported));
  const [stop] = found;
  if (!stop) return { ok: true, modules, habits };
  const hasCompilingFile = lab.files.some(({ path, readonly }) => !readonly && !problems.has(path));
  return { ok: false, stop, problems: found, modules: hasCompilingFile ? modules : [], habits };
}

interface Analysis {
  readonly source: SourceFile;
  readonly rewriting: Rewriting;
  /** The source without its types and without the parts that will be rewritten. */
  readonly erased: string;
  readonly program: Program;
}

/**
 * The cached data of a file. Syntax trees are not cached, because they are fifty times as large.
 */
interface CachedFile {
  readonly shape: ModuleShape;
  /** Set after the imports of all files have been checked. */
  emitted?: Emitted;
  rounds?: number | undefined;
  /** The file's language hints, and a hash of the lab's context in which they were found. */
  habits?: { readonly around: number; readonly found: readonly FoundLanguageHint[] };
}

interface Prepared extends LinkedFile {
  readonly key: string;
  /** Whether the file is read-only. The student cannot add an `await` to it. */
  readonly isGiven: boolean;
  readonly cached: CachedFile;
  readonly trees: () => Analysis;
}

/**
 * Keyed by path and text. The lab's own files never change, and a student usually changes only one
 * or two between runs.
 */
const fileCache = new LRUCache<string, CachedFile>({
  maxSize: 24 * 2 ** 20,
  sizeCalculation: estimateBytes,
});

function prepare(path: string, text: string, isGiven: boolean): Prepared {
  const key = `${isGiven}\n${path}\n${text}`;
  let analysis: Analysis | undefined;
  const trees = () => (analysis ??= analyse(path, text));
  let cached = fileCache.get(key);
  if (cached === undefined) {
    cached = { shape: shapeOf(trees().source, trees().rewriting.requires) };
    fileCache.set(key, cached);
  }
  return { key, isGiven, shape: cached.shape, trees, cached };
}

/** A generous estimate of an entry's size: the text, the emitted code and the shape. */
function estimateBytes({ shape, emitted, habits }: CachedFile, key: string): number {
  const { imports, exports, types, reexports } = shape;
  const importCount = imports.reduce((sum, { names }) => sum + 1 + names.length, 0);
  return (
    2 * (key.length + (emitted?.code.length ?? 0)) +
    1_000 * importCount +
    3_000 * (habits?.found.length ?? 0) +
    100 * (exports.size + types.size + reexports.length + 10)
  );
}

function analyse(path: string, text: string): Analysis {
  const source = parse(path, text);
  const rewriting = checkSyntax(source);
  const erased = eraseTypes(source, rewriting);
  return { source, rewriting, erased, program: checkEarlyErrors(source, erased, rewriting) };
}

function emitFile(
  { isGiven, trees }: Prepared,
  path: string,
  rounds: number | undefined,
  probes: readonly Edit[] = [],
): Emitted {
  const { source, erased, rewriting } = trees();
  const all = rewriting.edits.concat(
    isGiven ? [] : markResults(source),
    rounds === undefined ? [] : rewriting.counts,
    probes,
  );
  return emit(applyEdits(erased, all).text, path, rounds);
}

function emitCached(file: Prepared, path: string, rounds: number | undefined): Emitted {
  const { key, cached } = file;
  if (cached.emitted === undefined || cached.rounds !== rounds) {
    // Code with `rounds` is not for QuickJS, and no failure points to a given file.
    const marks = rounds === undefined && !file.isGiven ? markStatements(file.trees().source) : [];
    cached.emitted = emitFile(file, path, rounds, marks);
    cached.rounds = rounds;
    remeasure(key, cached);
  }
  return cached.emitted;
}

/** @param file undefined if the text does not compile */
function getLanguageHints(
  path: string,
  text: string,
  file: Prepared | undefined,
  lab: LabContext,
): readonly FoundLanguageHint[] {
  try {
    if (!file) return findLanguageHints(parseTree(path, text), false, lab);
    const { key, cached, trees } = file;
    const around = hashString(JSON.stringify(lab), 0);
    if (cached.habits?.around !== around) {
      cached.habits = { around, found: findLanguageHints(trees().source, true, lab) };
      remeasure(key, cached);
    }
    return cached.habits.found;
  } catch {
    // Advice is optional. Code that overflows the parser's stack has its own error already.
    return [];
  }
}

/** Call this when an entry has grown, because the cache measures only entries that are new to it. */
function remeasure(key: string, cached: CachedFile): void {
  fileCache.delete(key);
  fileCache.set(key, cached);
}

/**
 * An error that is not a CompileError means that the source is nested too deeply or is incomplete.
 */
function toStop(error: unknown, file: string): Stop {
  if (error instanceof CompileError) return error.stop;
  const at = { file, line: 1, column: 1 };
  if (error instanceof RangeError) {
    return new CompileError(
      { en: "This code is nested too deeply to be compiled.", zh: "这段代码嵌套过深，无法编译。" },
      at,
    ).stop;
  }
  return new CompileError(
    { en: `${file} is not one complete module.`, zh: `${file} 不是一个完整的模块。` },
    at,
  ).stop;
}
