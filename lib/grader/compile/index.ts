import { LRUCache } from "lru-cache";
import type { Program } from "acorn";
import type { SourceFile } from "typescript";
import type { LabManifest } from "../../contract/lab";
import type { SourceFiles, Stop } from "../../contract/report";
import { applyEdits } from "./edits";
import { emit, type Emitted } from "./emit";
import { checkEarlyErrors, eraseTypes } from "./erase";
import { CompileError } from "./error";
import { link, shapeOf, type LinkedFile, type ModuleShape } from "./imports";
import { parse } from "./parse";
import { collect } from "./sources";
import { checkSyntax, type Rewriting } from "./syntax";

/** One module of the student's, ready for the harness. */
export interface CompiledModule extends Emitted {
  /** Its path without ".ts". */
  readonly id: string;
  readonly path: string;
  /**
   * A JavaScript expression: a function (exports, require, pow) that evaluates the module. "null" for a file that does not compile: the
   * tests that need it are not run.
   */
  readonly code: string;
  /** Which module each import means: specifier → id; "" for "@reconcile/api", which the harness has. */
  readonly imports: Readonly<Record<string, string>>;
}

export type CompileResult =
  | { readonly ok: true; readonly modules: readonly CompiledModule[] }
  | {
      readonly ok: false;
      /** The first of `problems`. */
      readonly stop: Stop;
      /** The first thing that is wrong with each file, in the lab's order. */
      readonly problems: readonly Stop[];
      /** All modules, if the others can be run without those that are broken; none if not. */
      readonly modules: readonly CompiledModule[];
    };

/** What the compiler must know of a lab. */
export type CompiledFor = Pick<LabManifest, "files" | "starter" | "api"> & {
  /**
   * Most rounds that the loops of one file may make in a run, for an engine that cannot count its work by itself. With it a module's
   * code is a function (loop) that returns what it is without; `loop(line)` is called when there have been more.
   */
  readonly rounds?: number;
};

/**
 * Compiles a student's files to CommonJS factories. Pure (it remembers what it compiled last), the same in the browser's worker
 * and in the server's child. Read-only files are taken from the lab, whatever `files` says of them. Never throws: what is
 * wrong with the sources is the result's `stop`, always "compile-error", with a position where there is one.
 */
export function compile(files: SourceFiles, lab: CompiledFor): CompileResult {
  let texts: [path: string, text: string][];
  try {
    texts = collect(files, lab);
  } catch (error) {
    const stop = stopFor(error, "");
    return { ok: false, stop, problems: [stop], modules: [] };
  }
  const problems = new Map<string, Stop>();
  const attempt = <T>(path: string, step: () => T): T | undefined => {
    try {
      return step();
    } catch (error) {
      problems.set(path, stopFor(error, path));
      return undefined;
    }
  };
  const prepared = texts.map(([path, text]) => ({
    path,
    id: path.replace(/\.ts$/, ""),
    file: attempt(path, () => prepare(path, text)),
  }));
  const importable = { files: new Map(prepared.map((one) => [one.id, one])), api: lab.api };
  const modules = prepared.map(
    ({ path, id, file }): CompiledModule =>
      (file &&
        attempt(path, () => {
          const imports = link(path, file, importable);
          return { id, path, ...emitted(file, path, lab.rounds), imports };
        })) ?? { id, path, code: "null", asyncBounds: [], imports: {} },
  );

  const found = texts.flatMap(([path]) => problems.get(path) ?? []);
  const [stop] = found;
  if (!stop) return { ok: true, modules };
  const isOneLeft = lab.files.some(({ path, readonly }) => !readonly && !problems.has(path));
  return { ok: false, stop, problems: found, modules: isOneLeft ? modules : [] };
}

interface Analysis {
  readonly source: SourceFile;
  readonly rewriting: Rewriting;
  /** Without types, and without what is to be rewritten. */
  readonly erased: string;
  readonly program: Program;
}

/** What is remembered of a file. Its syntax trees are not: they take fifty times the room. */
interface Remembered {
  readonly shape: ModuleShape;
  /** Made when the files are known to fit together. */
  emitted?: Emitted;
  rounds?: number | undefined;
}

interface Prepared extends LinkedFile {
  readonly key: string;
  readonly remembered: Remembered;
  readonly trees: () => Analysis;
}

/** By path and text: the lab's files are always the same, and of a student's all but one or two are as they were the last time. */
const known = new LRUCache<string, Remembered>({ maxSize: 24 * 2 ** 20, sizeCalculation: bytesOf });

function prepare(path: string, text: string): Prepared {
  const key = `${path}\n${text}`;
  let analysis: Analysis | undefined;
  const trees = () => (analysis ??= analyse(path, text));
  let remembered = known.get(key);
  if (remembered === undefined) {
    remembered = { shape: shapeOf(trees().source, trees().rewriting.requires) };
    known.set(key, remembered);
  }
  return { key, shape: remembered.shape, trees, remembered };
}

/** A generous guess: the text and the code made of it, and the nodes and names that the shape holds. */
function bytesOf({ shape, emitted }: Remembered, key: string): number {
  const { imports, exports, types, reexports } = shape;
  const taken = imports.reduce((sum, { names }) => sum + 1 + names.length, 0);
  return (
    2 * (key.length + (emitted?.code.length ?? 0)) +
    1_000 * taken +
    100 * (exports.size + types.size + reexports.length + 10)
  );
}

function analyse(path: string, text: string): Analysis {
  const source = parse(path, text);
  const rewriting = checkSyntax(source);
  const erased = eraseTypes(source, rewriting);
  return { source, rewriting, erased, program: checkEarlyErrors(source, erased, rewriting) };
}

function emitted(
  { key, remembered, trees }: Prepared,
  path: string,
  rounds: number | undefined,
): Emitted {
  if (remembered.emitted === undefined || remembered.rounds !== rounds) {
    const {
      erased,
      rewriting: { edits, counts },
    } = trees();
    remembered.emitted = emit(
      applyEdits(erased, rounds === undefined ? edits : [...edits, ...counts]).text,
      path,
      rounds,
    );
    remembered.rounds = rounds;
    // The entry has grown, and the cache measures only entries that are new to it.
    known.delete(key);
    known.set(key, remembered);
  }
  return remembered.emitted;
}

/** Whatever else a compiler's stage throws says that the source is beyond it: too deep, or no complete module. */
function stopFor(error: unknown, file: string): Stop {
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
