/** Lists the names that a lab's files declare. */
import type { SourceFiles } from "../../contract/report";
import { isName, readTokens, type Token } from "./tokens";

export interface Declaration {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** `module` is the top level of a file, and `object` is an object literal. */
  readonly scope: "module" | "class" | "object" | "type";
  /** The name of its class. */
  readonly owner?: string | undefined;
  readonly isCallable: boolean;
  /** Its keywords, such as `export`, `static` and `get`. */
  readonly modifiers: readonly string[];
}

export interface Outline {
  readonly declarations: readonly Declaration[];
  /** Each class's name, and that of the class that it extends. */
  readonly classes: ReadonlyMap<string, string | undefined>;
  readonly tokens: ReadonlyMap<string, readonly Token[]>;
}

interface Scope {
  readonly kind: Declaration["scope"] | "parameters" | "block";
  readonly owner?: string | undefined;
  /** The scope that the next brace opens, after `class` or `interface`. */
  next?: Scope | undefined;
}

const maxAdded = { tokens: 8_000, declarations: 500 };

const modifier =
  /^(?:export|default|public|protected|private|readonly|static|override|abstract|async|get|set|\*)$/;

/** Leaves out a file whose brackets don't match, because its scopes are then unknown. */
export function readOutline(files: SourceFiles): Outline {
  const entries = Object.entries(files);
  return outlineTokens(new Map(entries.map(([file, text]) => [file, readTokens(text)])));
}

/**
 * Returns the starter's outline with the student's changed files in it. Returns undefined if they add
 * more code than a lab needs.
 */
export function readChangedOutline(starter: Outline, changed: SourceFiles): Outline | undefined {
  const tokens = new Map(starter.tokens);
  let tokensLeft = maxAdded.tokens;
  for (const [file, text] of Object.entries(changed)) {
    tokensLeft += starter.tokens.get(file)?.length ?? 0;
    const ofFile = readTokens(text, tokensLeft);
    tokensLeft -= ofFile.length;
    if (tokensLeft === 0) return undefined;
    tokens.set(file, ofFile);
  }
  const outline = outlineTokens(tokens);
  const added = outline.declarations.length - starter.declarations.length;
  return added > maxAdded.declarations ? undefined : outline;
}

function outlineTokens(tokens: Outline["tokens"]): Outline {
  const readers = [...tokens].map(([file, ofFile]) => new FileReader(file, ofFile));
  const complete = readers.filter((reader) => reader.readAll());
  return {
    declarations: complete.flatMap(({ declarations }) => declarations),
    classes: new Map(complete.flatMap(({ classes }) => classes)),
    tokens,
  };
}

class FileReader {
  readonly declarations: Declaration[] = [];
  readonly classes: [name: string, base: string | undefined][] = [];
  readonly #scopes: Scope[] = [{ kind: "module" }];
  readonly #file: string;
  readonly #tokens: readonly Token[];
  #index = 0;

  constructor(file: string, tokens: readonly Token[]) {
    this.#file = file;
    this.#tokens = tokens;
  }

  /** @returns whether the brackets match */
  readAll(): boolean {
    for (; this.#index < this.#tokens.length; this.#index++) {
      const text = this.#peek(0);
      const scope = this.#scopes.at(-1);
      if (!scope) return false;
      if (/^[{([]$/.test(text)) this.#scopes.push(this.#openScope(scope));
      else if (/^[})\]]$/.test(text)) this.#scopes.pop();
      else if (isName(text)) this.#readName(scope);
    }
    return this.#scopes.length === 1;
  }

  #peek(offset: number): string {
    return this.#tokens[this.#index + offset]?.text ?? "";
  }

  #lineAt(offset: number): number {
    return this.#tokens[this.#index + offset]?.line ?? 0;
  }

  #openScope(outer: Scope): Scope {
    const { kind, owner, next } = outer;
    const previous = this.#peek(-1);
    if (this.#peek(0) !== "{")
      return { kind: previous === "constructor" ? "parameters" : "block", owner };
    // A brace in a class's header may also begin a type argument or a constraint.
    if (next && !/^(?:<|,|extends)$/.test(previous)) {
      outer.next = undefined;
      return next;
    }
    if (kind === "type" || (previous === ":" && kind !== "object")) return { kind: "type" };
    return { kind: /^(?:return|[(,=:[?])$/.test(previous) ? "object" : "block", owner };
  }

  #readName(scope: Scope): void {
    const keyword = this.#peek(-1);
    if (keyword === "class") scope.next = this.#readClassHeader();
    const isAlias = keyword === "type" && this.#peek(1) === "=" && this.#peek(2) === "{";
    if (keyword === "interface" || isAlias) scope.next = { kind: "type" };

    if (scope.kind === "module") {
      if (!/^(?:class|function|const|let|var|enum)$/.test(keyword)) return;
      const isCallable = /^(?:class|function)$/.test(keyword) || this.#holdsFunction();
      return this.#declare({ scope: "module", isCallable, modifiers: this.#listModifiers(-2) });
    }
    const modifiers = this.#listModifiers(-1);
    const isMethod = /^[(<]$/.test(this.#peek(1)) && !/\b[gs]et\b/.test(modifiers.join());
    const kind = this.#findMemberScope(scope, modifiers);
    if (!kind) return;
    const owner = kind === "class" ? scope.owner : undefined;
    this.#declare({ scope: kind, owner, isCallable: isMethod || this.#holdsFunction(), modifiers });
  }

  #readClassHeader(): Scope {
    const name = this.#peek(0);
    let base: string | undefined;
    let depth = 0;
    for (let offset = 1; offset < 40 && (depth > 0 || this.#peek(offset) !== "{"); offset++) {
      const text = this.#peek(offset);
      if (text === "<") depth++;
      else if (text === ">") depth--;
      else if (text === "extends" && depth === 0) base = this.#peek(offset + 1);
    }
    this.classes.push([name, base]);
    return { kind: "class", owner: name };
  }

  /** Returns what the current name is a member of, or undefined if it declares no member. */
  #findMemberScope(
    { kind, owner }: Scope,
    modifiers: readonly string[],
  ): Declaration["scope"] | undefined {
    const next = this.#peek(1);
    if (this.#peek(-2) === "this" && this.#peek(-1) === ".")
      return owner && next === "=" && this.#peek(2) !== "=" ? "class" : undefined;
    if (modifier.test(this.#peek(0)) && (isName(next) || next === "*")) return undefined;
    if (kind === "parameters") return modifiers.length > 0 ? "class" : undefined;
    const start = -modifiers.length;
    const previous = this.#peek(start - 1);
    if (kind === "object") return /^[{,]$/.test(previous) ? kind : undefined;
    if (kind !== "class" && kind !== "type") return undefined;
    const startsLine = this.#lineAt(start) > this.#lineAt(start - 1);
    const followsMember = /^[{};]$/.test(previous) || (kind === "type" && previous === ",");
    const continuesLine = /^(?:[<,=:|&?.+-]|=>)$/.test(previous);
    return followsMember || (startsLine && !continuesLine) ? kind : undefined;
  }

  #listModifiers(last: number): string[] {
    const found: string[] = [];
    while (found.length < 5 && modifier.test(this.#peek(last - found.length)))
      found.push(this.#peek(last - found.length));
    return found;
  }

  /** Whether the value or the type after the current name looks like a function. */
  #holdsFunction(): boolean {
    if (!/^[=:]$/.test(this.#peek(1))) return false;
    const value = [2, 3, 4, 5, 6, 7].map((offset) => this.#peek(offset)).join(" ");
    return /^(?:[(<]|async |function |\S+ =>|[^;]* \. bind\b)/.test(value);
  }

  #declare(details: Omit<Declaration, "name" | "file" | "line">): void {
    const place = { name: this.#peek(0), file: this.#file, line: this.#lineAt(0) };
    this.declarations.push({ ...place, ...details });
  }
}
