import { literalOf, type Assignment, type Parameter } from "@/lib/contract/command-splitter/syntax";
import { evaluateExactly } from "./arithmetic";
import { expandBraces } from "./braces";
import { absolutePath } from "./file-system";
import { escapeGlob, Glob, matchingPaths } from "./glob";
import type { Part, Script, Word } from "./parser";
import { CommandError, limited, NotSimulated, type Host } from "./process";
import { fewEnough, type ShellState, type Value } from "./state";

/** An error in an expansion that ends the script, as an unset variable does under `set -u`. */
export class FatalError extends CommandError {}

/** Text that an expansion produced, or the border between two items of `$@`. */
type Piece =
  { readonly text: string; readonly isQuoted: boolean; readonly isSplit: boolean } | "border";

export const separatorsOf = (state: ShellState): string => state.get("IFS") ?? " \t\n";

/** Expands the words of one command. */
export class Expansion {
  /** The exit code of the last `$(…)`. */
  status: number | undefined;
  readonly #host: Host;
  readonly #state: ShellState;
  readonly #capture: (script: Script) => Promise<readonly [output: string, status: number]>;
  readonly #opened: string[] = [];
  readonly spend: (units: number) => void;

  constructor(
    host: Host,
    state: ShellState,
    spend: (units: number) => void,
    capture: (script: Script) => Promise<readonly [string, number]>,
  ) {
    this.#host = host;
    this.#state = state;
    this.spend = spend;
    this.#capture = capture;
  }

  /** Removes the files of `<(…)`. */
  close(): void {
    for (const path of this.#opened) this.#host.files.close(path);
  }

  /** Expands words to arguments: braces, then variables and substitutions, then field splitting, then patterns. */
  async fields(words: readonly Word[]): Promise<string[]> {
    const fields: string[] = [];
    for (const word of words.flatMap((one) => expandBraces(one, this.spend))) {
      let text = "";
      let pattern = "";
      let hasField = false;
      let isPattern = false;
      const finishField = () => {
        const paths = isPattern
          ? matchingPaths(
              pattern,
              this.#host.files,
              (name) => absolutePath(this.#state.directory, name),
              this.spend,
            )
          : [];
        if (hasField) fields.push(...(paths.length > 0 ? paths : [text]));
        fewEnough(fields);
        [text, pattern, hasField, isPattern] = ["", "", false, false];
      };
      const add = (more: string, isQuoted: boolean) => {
        text = limited(text + more);
        pattern += isQuoted ? escapeGlob(more) : more;
        hasField ||= isQuoted || more !== "";
        isPattern ||= !isQuoted && /[*?[]/.test(more);
      };
      for (const piece of await this.#pieces(word)) {
        if (piece === "border") {
          finishField();
        } else if (!piece.isSplit) {
          add(piece.text, piece.isQuoted);
        } else {
          for (const [i, one] of piece.text
            .split(separatorPattern(separatorsOf(this.#state)))
            .entries()) {
            if (i % 2 === 0) add(one, false);
            else {
              hasField ||= one.trim() !== "";
              finishField();
            }
          }
        }
      }
      finishField();
    }
    return fields;
  }

  /** Expands a word to one string. @param escape is applied to the quoted parts */
  async text(word: Word = [], escape = (text: string) => text): Promise<string> {
    let text = "";
    for (const piece of await this.#pieces(word)) {
      text = limited(
        text + (piece === "border" ? " " : piece.isQuoted ? escape(piece.text) : piece.text),
      );
    }
    return text;
  }

  async glob(word: Word | undefined): Promise<Glob> {
    return new Glob(await this.text(word, escapeGlob), this.spend);
  }

  /** Expands the value of `NAME=value`, and sets the variable. */
  async assign({ name, index, appends, isArray, words }: Assignment): Promise<void> {
    const state = this.#state;
    const old = (appends && state.values.get(name)) || [];
    if (isArray) state.values.set(name, fewEnough([...old, ...(await this.fields(words))]));
    else {
      const at = index ? Number(await this.number(index)) : 0;
      state.set(name, (old[at] ?? "") + (await this.text(words[0])), at);
    }
    if (state.options.has("allexport")) state.exported.add(name);
  }

  async number(word: Word | undefined): Promise<bigint> {
    return this.calculate(await this.text(word));
  }

  calculate(expression: string): bigint {
    const valueOf = (name: string) => (this.spend(5), this.#value(name)?.[0] ?? "");
    return evaluateExactly(expression, valueOf, (name, value) => this.#state.set(name, value));
  }

  async #pieces(word: Word): Promise<Piece[]> {
    const pieces: Piece[] = [];
    for (const [i, part] of word.entries()) {
      if (part.type !== "text") for (const piece of await this.#expand(part)) pieces.push(piece);
      else {
        const hasTilde = i === 0 && !part.isQuoted && /^~(\/|$)/.test(part.text);
        const text = hasTilde ? (this.#state.get("HOME") ?? "~") + part.text.slice(1) : part.text;
        pieces.push({ text, isQuoted: part.isQuoted, isSplit: false });
      }
    }
    for (const piece of pieces) this.spend(piece === "border" ? 1 : piece.text.length / 50);
    return pieces;
  }

  async #expand(part: Exclude<Part, { type: "text" }>): Promise<Piece[]> {
    const { isQuoted } = part;
    const piece = (text: string): Piece => ({ text, isQuoted, isSplit: !isQuoted });
    if (part.type === "arithmetic") return [piece(String(await this.number(part.expression)))];
    if (part.type !== "variable") {
      const [output, status] = await this.#capture(part.script);
      if (part.type === "process") {
        this.#opened.push(this.#host.files.open(output));
        return [piece(this.#opened.at(-1)!)];
      }
      let end = output.length;
      while (output[end - 1] === "\n") end--;
      this.status = this.#state.status = status;
      return [piece(output.slice(0, end))];
    }
    const { name, operator = "", argument = [] } = part;
    // `@` or `*`, as the name or as the index, selects all items.
    const allItemsSign = /^[@*]$/.exec(part.index ? (literalOf(part.index) ?? "") : name)?.[0];
    let items = await this.#items(part, allItemsSign !== undefined);
    // These are `${x-word}`, `${x=word}`, `${x+word}` and `${x?word}`. With a colon, an empty value counts
    // as missing.
    const defaultOperator = /[-=+?]$/.exec(operator)?.[0];
    const isMissing = items.length === 0 || (operator[0] === ":" && items.join("") === "");
    if (defaultOperator === "+" && isMissing) return [piece("")];
    if (defaultOperator === "+" || (defaultOperator === "-" && isMissing)) {
      const pieces = await this.#pieces(argument);
      return [
        piece(""),
        ...pieces.map((one) => (one === "border" || one.isQuoted ? one : piece(one.text))),
      ];
    }
    if (defaultOperator === "?" && isMissing) {
      throw new FatalError(
        `${name}: ${(await this.text(argument)) || "parameter null or not set"}`,
      );
    }
    if (defaultOperator === "=" && isMissing)
      this.#state.set(name, (items = [await this.text(argument)])[0]!);
    if (items.length === 0 && !allItemsSign && this.#state.options.has("nounset"))
      throw new FatalError(`${name}: unbound variable`);
    if (part.prefix === "#")
      return [piece(String(allItemsSign ? items.length : Array.from(items[0] ?? "").length))];
    if (operator === ":" && allItemsSign)
      items = (await this.#slicer(part))(part.index ? items : this.#state.parameters);
    else if (operator && !defaultOperator) items = items.map(await this.#editor(part));
    if (!allItemsSign || (allItemsSign === "*" && isQuoted))
      return [piece(items.join(separatorsOf(this.#state)[0] ?? ""))];
    return items.flatMap((item, i): Piece[] => (i > 0 ? ["border", piece(item)] : [piece(item)]));
  }

  async #items({ name, index, prefix }: Parameter, wantsAll: boolean): Promise<Value> {
    const value = this.#value(name) ?? [];
    if (wantsAll) return prefix === "!" ? value.map((_, i) => String(i)) : value;
    const item = value.at(index ? Number(await this.number(index)) : 0);
    if (item === undefined) return [];
    return prefix === "!" ? (this.#value(item) ?? []).slice(0, 1) : [item];
  }

  #value(name: string): Value | undefined {
    const { status, parameters, values, directory, lastJobPid } = this.#state;
    if (/^\d/.test(name)) return parameters.slice(Number(name), Number(name) + 1);
    switch (name) {
      case "@":
      case "*":
        return parameters.slice(1);
      case "#":
        return [String(parameters.length - 1)];
      case "?":
        return [String(status)];
      case "$":
        return ["1"];
      case "!":
        return lastJobPid === undefined ? [] : [String(lastJobPid)];
      case "-":
      case "_":
      case "LINENO":
        throw new NotSimulated(`$${name}`);
      case "RANDOM":
        return [String(this.#host.random.int(0, 32_767))];
      case "SECONDS":
        if (values.has(name)) throw new NotSimulated("SECONDS=…");
        return [String(Math.floor(this.#host.clock.now() / 1_000))];
      case "PWD":
        return [directory || "/"];
      default:
        return values.get(name);
    }
  }

  async #slicer({ argument, second }: Parameter): Promise<(items: Value) => Value> {
    const offset = Number(await this.number(argument));
    const length = second ? Number(await this.number(second)) : Infinity;
    return (items) => (offset < -items.length ? [] : items.slice(offset).slice(0, length));
  }

  /** The function for an operator that changes a value: `#`, `%`, `/`, `^`, `,` or `:`. */
  async #editor(parameter: Parameter): Promise<(text: string) => string> {
    const { operator = "", argument, second } = parameter;
    if (operator === ":") {
      const slice = await this.#slicer(parameter);
      return (text) => slice(Array.from(text)).join("");
    }
    if (/^[,^]/.test(operator)) {
      return (text) =>
        text.replace(operator.length === 1 ? /^./ : /.+/gs, (part) =>
          operator[0] === "^" ? part.toUpperCase() : part.toLowerCase(),
        );
    }
    const glob = await this.glob(argument);
    // An unquoted `&` stands for the match, so a quoted one is held as a NUL character meanwhile.
    const replacement = await this.text(second, (text) => text.replaceAll("&", "\0"));
    const replacementFor = (match: string) =>
      replacement.replace(/[&\0]/g, (sign) => (sign === "&" ? match : "&"));
    // `#` and `%` take the shortest match, and `##` and `%%` the longest.
    const matchIndex = operator.length === 1 ? 0 : -1;
    return (text) => {
      if (/[#%]$/.test(operator)) {
        const length = glob.lengths(text, operator.endsWith("#") ? 0 : "end").at(matchIndex);
        if (length === undefined) return text;
        const cut = text.length - length;
        return operator.endsWith("#")
          ? replacementFor(text.slice(0, length)) + text.slice(length)
          : text.slice(0, cut) + replacementFor(text.slice(cut));
      }
      let result = "";
      for (let at = 0; at < text.length;) {
        const length = glob.lengths(text, at).at(-1);
        result = limited(
          result + (length ? replacementFor(text.slice(at, at + length)) : text[at]),
        );
        at += length || 1;
        if (length && operator === "/") return result + text.slice(at);
      }
      return result;
    };
  }
}

/** Matches one field separator, as a group: a run of blanks from `$IFS`, with at most one of its other characters. */
export function separatorPattern(separators: string): RegExp {
  const blanks = `[${separators.replace(/[^ \t\n]/g, "")}]`;
  const others = `[${separators.replace(/[ \t\n]/g, "").replace(/[\\\]^-]/g, "\\$&")}]`;
  return new RegExp(`(${blanks}+(?:${others}${blanks}*)?|${others}${blanks}*)`);
}
