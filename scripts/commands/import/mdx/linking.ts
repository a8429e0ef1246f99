/** Decides which statements of a script or text can be kept, and points their imports at the copies. */
import type { Unconverted } from "../findings";
import type { LessonFile } from "../text/attachments";
import { applyEdits, type Edit } from "./edits";
import type { Binding, Code, Quoted, Statement } from "./script";

/** The reason why some code cannot be kept. */
export type Problem = Pick<Unconverted, "kind" | "detail">;

export const noConsent: Problem = { kind: "code", detail: "" };

/** The copy of a file that texts import. Lessons share it. */
export interface SharedFile {
  /** Its path from the course's folder. */
  readonly path: string;
  readonly original: string;
  content: LessonFile;
  isCode: boolean;
  /** The modules that it imports. */
  needs: readonly Module[];
  unconverted: readonly Unconverted[];
  /** Of an included text: the components that were left out, and may have hidden a part of it. */
  doubtfulTags?: readonly string[];
}

export interface Exports {
  readonly exports?: ReadonlySet<string>;
  /** The exports that the copy lacks. */
  readonly lost?: ReadonlyMap<string, Problem>;
  /** Applies to every name that is not among the exports. */
  readonly unlisted?: Problem | undefined;
}

/** The result of an import. A module with neither a file nor a package is built in. */
export interface Module extends Exports {
  /** Is set if none of it can be imported. */
  readonly problem?: Problem;
  readonly file?: SharedFile;
  readonly package?: string;
}

/** Serves one file that is being copied. */
export interface Loader {
  readonly keepsCode: boolean;
  readonly load: (name: string) => Module;
  /** Whether the course gives this component to all of its texts. */
  readonly isGlobal: (name: string) => boolean;
  /** The name by which the copy imports a file. */
  readonly nameOf: (file: SharedFile) => string;
  /** The image, video or other file that a string names, or the URL of the lesson that it names. */
  readonly findTarget: (string: Quoted) => Module | string | undefined;
}

function problemOf(module: Module, name: string): Problem | undefined {
  const { problem, exports, lost, unlisted } = module;
  if (name === "*") return problem ?? lost?.get("default") ?? unlisted;
  return problem ?? lost?.get(name) ?? (exports?.has(name) ? undefined : unlisted);
}

/** The code of one file. A statement that needs something lost is lost too. */
export class Linking {
  /** The modules that the kept code imports. */
  readonly needs = new Set<Module>();
  /** The variables that the copy lacks. */
  readonly lostVariables = new Map<string, Problem>();
  readonly lostStatements = new Map<Statement, Problem>();
  readonly #source: string;
  readonly #statements: readonly Statement[];
  readonly #loader: Loader;

  constructor(source: string, statements: readonly Statement[], loader: Loader) {
    this.#source = source;
    this.#statements = statements;
    this.#loader = loader;
    for (const { kind, module, bindings } of statements) {
      for (const { inner, outer } of kind === "import" ? bindings : []) {
        const problem = problemOf(loader.load(module!.text), inner);
        if (problem) this.lostVariables.set(outer, problem);
      }
    }
    // Losing one statement can break others, so this repeats until no more are lost.
    while (statements.filter((each) => this.#loseIfBroken(each)).length > 0);
  }

  #loseIfBroken(statement: Statement): boolean {
    if (this.lostStatements.has(statement)) return false;
    const problem = this.#problemOfStatement(statement);
    if (!problem) return false;
    this.lostStatements.set(statement, problem);
    for (const name of statement.declares) this.lostVariables.set(name, problem);
    return true;
  }

  #problemOfStatement(statement: Statement): Problem | undefined {
    const { kind, module, bindings } = statement;
    if (kind !== "import" && !this.#loader.keepsCode) return noConsent;
    if (kind === "other") return this.problemIn(statement);
    // The bindings of the other statements are lost one by one.
    return module && bindings.length === 0 ? this.#loader.load(module.text).problem : undefined;
  }

  #problemOfBinding({ kind, module }: Statement, { inner, outer }: Binding): Problem | undefined {
    if (kind === "import") return this.lostVariables.get(outer);
    return module
      ? problemOf(this.#loader.load(module.text), inner)
      : this.lostVariables.get(inner);
  }

  problemIn({ uses, loads, computedLoad }: Code): Problem | undefined {
    if (computedLoad) return { kind: "unsupported", detail: computedLoad };
    const ofVariables = [...uses].map((name) => this.lostVariables.get(name));
    const ofModules = loads.map(({ text }) => problemOf(this.#loader.load(text), "*"));
    return [...ofVariables, ...ofModules].find(Boolean);
  }

  /** The variables that the kept statements use. */
  listUses(): string[] {
    const kept = this.#statements.filter((each) => !this.lostStatements.has(each));
    return kept.flatMap(({ uses }) => [...uses]);
  }

  describeExports(): Exports {
    const exports = new Set<string>();
    const lost = new Map<string, Problem>();
    let unlisted: Problem | undefined;
    for (const statement of this.#statements) {
      const statementProblem = this.lostStatements.get(statement);
      for (const name of statement.exports) {
        const binding = statement.bindings.find(({ outer }) => outer === name);
        const problem = statementProblem ?? (binding && this.#problemOfBinding(statement, binding));
        if (problem) lost.set(name, problem);
        else exports.add(name);
      }
      if (statement.uses.has("module") || statement.uses.has("exports"))
        unlisted ??= statementProblem;
      if (statement.kind !== "all") continue;
      const inner = this.#loader.load(statement.module!.text);
      for (const name of inner.exports ?? []) if (name !== "default") exports.add(name);
      for (const [name, problem] of inner.lost ?? [])
        if (name !== "default") lost.set(name, problem);
      unlisted ??= statementProblem ?? inner.unlisted;
    }
    return { exports, lost, unlisted };
  }

  /**
   * The statement in the copy. It is empty if nothing of it is kept.
   * @param isNeeded whether an import is worth keeping for this variable
   */
  write(statement: Statement, isNeeded: (variable: string, module: Module) => boolean): string {
    const { kind, module, bindings } = statement;
    if (this.lostStatements.has(statement)) return "";
    const kept = bindings.filter(
      (binding) =>
        !this.#problemOfBinding(statement, binding) &&
        (kind !== "import" || isNeeded(binding.outer, this.#loader.load(module!.text))),
    );
    if (kept.length === 0 && bindings.length > 0) return "";
    const edits = module ? [this.#relink(module)] : this.editsIn(statement);
    if (kept.length === bindings.length) return applyEdits(this.#source, edits, statement);
    const from = module ? ` from ${edits[0]!.text}` : "";
    return `${kind === "import" ? "import" : "export"} ${writeBindings(kept, kind)}${from};`;
  }

  /** Points the imports and the site's URLs in some kept code at their new places. */
  editsIn({ loads, strings }: Pick<Code, "loads" | "strings">): Edit[] {
    return [
      ...loads.map((each) => this.#relink(each)),
      ...strings.flatMap((each) => this.#retarget(each)),
    ];
  }

  #relink({ text, start, end }: Quoted): Edit {
    const module = this.#loader.load(text);
    this.needs.add(module);
    const name = module.file ? this.#loader.nameOf(module.file) : text;
    return {
      start,
      end,
      text: name === text ? this.#source.slice(start, end) : JSON.stringify(name),
    };
  }

  #retarget(string: Quoted): Edit[] {
    const { start, end, isAttribute } = string;
    const target = this.#loader.findTarget(string);
    if (typeof target === "string") return [{ start, end, text: JSON.stringify(target) }];
    if (!target?.file) return [];
    this.needs.add(target);
    const url = `require(${JSON.stringify(this.#loader.nameOf(target.file))}).default`;
    return [{ start, end, text: isAttribute ? `{${url}}` : url }];
  }
}

function writeBindings(bindings: readonly Binding[], kind: Statement["kind"]): string {
  const isBare = ({ inner }: Binding) =>
    inner === "*" || (inner === "default" && kind === "import");
  const write = ({ inner, outer }: Binding) => (inner === outer ? inner : `${inner} as ${outer}`);
  const bare = bindings.filter(isBare).map((each) => write(each).replace(/^default as /, ""));
  const named = bindings.filter((each) => !isBare(each)).map(write);
  return [...bare, ...(named.length > 0 ? [`{ ${named.join(", ")} }`] : [])].join(", ");
}

/** These modules, and all that they import. */
export function withImported(modules: Iterable<Module>): Module[] {
  const found = new Set(modules);
  for (const { file } of found) for (const inner of file?.needs ?? []) found.add(inner);
  return [...found];
}
