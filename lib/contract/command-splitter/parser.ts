import {
  literalOf,
  ShellSyntaxError,
  type Assignment,
  type Redirect,
  type Script,
  type Word,
} from "./syntax";
import { textEnd, wordEnd, WordReader } from "./word-reader";

/** Matches one of these reserved words, but only as a whole word. */
const keyword = (names: string) => new RegExp(`(?:${names})(?![^\\s;&|()<>])`, "y");
const listEnd = keyword("then|elif|else|fi|do|done|esac|\\}");
const opening = keyword("if|while|until|for|select|case|function|\\{|\\[\\[");
const redirection = /(?:\d?(?:<<<|<<-?|<[&>]|>[>&|]|[<>](?!\())|&>>?)/y;
const textWord = (text: string, isQuoted = false): Word => [{ type: "text", text, isQuoted }];

/** A here-document whose text starts after the current line. */
interface PendingDocument {
  readonly redirect: Redirect;
  readonly delimiter: string;
  readonly isLiteral: boolean;
  readonly stripsTabs: boolean;
}

/**
 * Parses bash's language. Nothing of a text runs unless all of it can be parsed and is supported.
 * @param hasJobs whether `COMMAND &` is supported
 */
export function parseScript(text: string, hasJobs = false): Script {
  return new Parser(text, 0, hasJobs).parse();
}

/**
 * A recursive-descent parser. A method such as `#list` or `#if` reads the construct that it is
 * named after.
 */
export class Parser extends WordReader {
  readonly #pendingDocuments: PendingDocument[] = [];
  readonly #hasJobs: boolean;

  constructor(text: string, depth = 0, hasJobs = false) {
    super(text, depth);
    this.#hasJobs = hasJobs;
  }

  parse(): Script {
    const script = this.#list();
    if (this.at < this.text.length || this.#pendingDocuments.length > 0) this.unexpected();
    const { unsupported } = this;
    if (unsupported)
      throw new ShellSyntaxError(`"${unsupported}" is not simulated`, false, unsupported);
    return script;
  }

  /** Skips blank lines and comments, and returns whether a command follows. */
  findCommand(): boolean {
    this.#skipLines();
    return this.at < this.text.length;
  }

  /** Reads what bash reads before it runs anything: a line, with the lines that it continues on. */
  skipCommand(): void {
    for (;;) {
      this.#andOr();
      const separator = this.#separator();
      if (separator === "\n" || (separator && this.#newline())) return;
      if (this.at === this.text.length && this.#pendingDocuments.length === 0) return;
      if (!separator) this.unexpected();
    }
  }

  protected parenthesized(): Script {
    return this.#listUntil(/\)/y, true);
  }

  protected backquoted(source: string): Script {
    return this.#parseEnclosed(source, (parser) => parser.parse());
  }

  /** Parses a text whose end is already known, so more lines can't complete it. */
  #parseEnclosed<T>(source: string, parse: (parser: Parser) => T): T {
    const parser = new Parser(source, this.depth + 1, this.#hasJobs);
    try {
      const result = parse(parser);
      this.unsupported ??= parser.unsupported;
      return result;
    } catch (error) {
      if (!(error instanceof ShellSyntaxError && error.isIncomplete)) throw error;
      throw new ShellSyntaxError("a quote or a substitution is not closed", false);
    }
  }

  #list(): Script & { type: "list" } {
    const items: Script[] = [];
    for (;;) {
      this.#skipLines();
      if (this.peek(/$|\)|;[;&]/y) !== undefined || this.peek(listEnd)) break;
      const start = this.at;
      const body = this.nested(() => this.#andOr());
      const end = this.at;
      const separator = this.#separator();
      items.push(
        separator === "&" ? { type: "&", body, source: this.text.slice(start, end).trim() } : body,
      );
      if (!separator) break;
    }
    return { type: "list", items };
  }

  #separator(): string | undefined {
    if (this.#newline()) return "\n";
    const separator = this.take(/;(?![;&])|&/y);
    if (separator === "&" && !this.#hasJobs) this.unsupported ??= "COMMAND &";
    return separator;
  }

  #andOr(): Script {
    let left = this.#pipeline();
    for (let type; (type = this.token(/&&|\|\|/y));) {
      this.#skipToOperand();
      left = { type: type as "&&" | "||", left, right: this.#pipeline() };
    }
    return left;
  }

  #pipeline(): Script {
    const prefix = this.token(/(?:!|time)(?=[ \t])/y) as "!" | "time" | undefined;
    if (prefix) return { type: prefix, body: this.nested(() => this.#pipeline()) };
    const items = [this.#command()];
    for (let pipe; (pipe = this.token(/\|(?!\|)&?/y));) {
      if (pipe === "|&") {
        items.push({
          type: "redirect",
          body: items.pop()!,
          redirects: [{ operator: ">&", descriptor: "2", target: textWord("1") }],
        });
      }
      this.#skipToOperand();
      items.push(this.#command());
    }
    return items.length === 1 ? items[0]! : { type: "|", items };
  }

  #command(): Script {
    const compound = this.#compound();
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const sources: string[] = [];
    const redirects: Redirect[] = [];
    for (;;) {
      const operator = this.token(redirection);
      if (operator) redirects.push(this.#redirect(operator));
      else if (compound || !this.isAtWord()) break;
      else if (words.length === 0 && this.peek(/[A-Za-z_]\w*(?:\[[^\]\s]+\])?\+?=/y))
        assignments.push(this.#assignment());
      else {
        const start = this.at;
        words.push(this.requiredWord());
        if (/^(declare|local)$/.test(sources[0] ?? "") && this.peek(/\(/y)) {
          this.unsupported ??= `${sources[0]} NAME=(…)`;
          this.#arrayItems();
        }
        sources.push(this.text.slice(start, this.at));
      }
    }
    if (!compound && assignments.length + words.length + redirects.length === 0) this.unexpected();
    const body = compound ?? { type: "command", assignments, words, sources };
    return redirects.length > 0 ? { type: "redirect", body, redirects } : body;
  }

  #assignment(): Assignment {
    const name = this.take(/\w+/y)!;
    const index = this.index();
    const appends = this.take(/\+?=/y) === "+=";
    const isArray = this.peek(/\(/y) !== undefined;
    return {
      name,
      index,
      appends,
      isArray,
      words: isArray ? this.#arrayItems() : [this.word(wordEnd)],
    };
  }

  #arrayItems(): Word[] {
    const words: Word[] = [];
    this.expect(/\(/y);
    for (this.#skipLines(); this.isAtWord(); this.#skipLines()) {
      if (this.peek(/\[\w+\]=/y)) this.unsupported ??= "NAME=([KEY]=VALUE)";
      words.push(this.requiredWord());
    }
    this.expect(/\)/y);
    return words;
  }

  #redirect(written: string): Redirect {
    const descriptor = /^[\d&]/.exec(written)?.[0] ?? "";
    const operator = written.slice(descriptor.length).replace(/[-|]$/, "");
    const allowed = operator[0] === "<" ? /^0?$/ : /^[12&]?$/;
    if (!allowed.test(descriptor) || /^<[&>]/.test(operator)) this.unsupported ??= written;
    const redirect = { operator, descriptor, target: this.requiredWord() };
    if (operator === "<<") {
      const delimiter = literalOf(redirect.target);
      if (delimiter === undefined)
        throw new ShellSyntaxError("a here-document's delimiter must be plain text", false);
      const isLiteral = redirect.target.some((part) => part.isQuoted);
      this.#pendingDocuments.push({
        redirect,
        delimiter,
        isLiteral,
        stripsTabs: written.endsWith("-"),
      });
    }
    return redirect;
  }

  /** Reads a line break, and then the here-documents of the line that it ends. */
  #newline(): boolean {
    if (!this.token(/\n/y)) return false;
    for (const { redirect, delimiter, isLiteral, stripsTabs } of this.#pendingDocuments.splice(0)) {
      let document = "";
      for (;;) {
        if (this.at === this.text.length) this.unexpected();
        if (stripsTabs) this.take(/\t*/y);
        const line = this.take(/[^\n]*/y)!;
        this.take(/\n/y);
        if (line === delimiter) break;
        document += `${line}\n`;
      }
      redirect.target = isLiteral
        ? textWord(document, true)
        : this.#parseEnclosed(document, (parser) => parser.word(textEnd, true, /[$`\\\n]/y));
    }
    return true;
  }

  #compound(): Script | undefined {
    if (this.token(/\(\(/y)) return { type: "((", words: [this.arithmetic()] };
    if (this.take(/\(/y)) return { type: "subshell", body: this.#listUntil(/\)/y) };
    const type = this.take(opening);
    if (type === "function" || (!type && this.peek(/[\w.:-]+[ \t]*\([ \t]*\)/y)))
      return this.#function();
    switch (type) {
      case undefined:
        return undefined;
      case "{":
        return this.#listUntil(/\}/y);
      case "[[":
        return this.#condition();
      case "if":
        return this.#if();
      case "case":
        return this.#case();
      case "while":
      case "until":
        return { type, test: this.#listUntil(/do\b/y), body: this.#listUntil(/done\b/y) };
      default:
        if (type === "select") this.unsupported ??= type;
        return this.#for();
    }
  }

  #function(): Script {
    const name = this.expect(/[\w.:-]+/y);
    this.token(/\([ \t]*\)/y);
    this.#skipLines();
    if (!this.peek(opening) && !this.peek(/\(/y)) this.unexpected();
    return { type: "function", name, body: this.nested(() => this.#command()) };
  }

  #for(): Script {
    const body = () => {
      this.token(/;/y);
      this.#skipLines();
      this.expect(/do\b/y);
      return this.#listUntil(/done\b/y);
    };
    if (this.token(/\(\(/y)) {
      const [start, test, step] = [/;/y, /;/y, /\)\)/y].map((end): Script => {
        const expression = this.arithmetic(end);
        return {
          type: "((",
          words: [literalOf(expression)?.trim() === "" ? textWord("1") : expression],
        };
      }) as [Script, Script, Script];
      // The loop's first expression must not end a script under `set -e` when its value is 0.
      return {
        type: "list",
        items: [
          { type: "!", body: start },
          { type: "while", test, step, body: body() },
        ],
      };
    }
    const name = this.expect(/[A-Za-z_]\w*/y);
    const words: Word[] = [];
    if (!this.token(/in\b/y)) words.push([{ type: "variable", name: "@", isQuoted: true }]);
    else while (this.isAtWord()) words.push(this.requiredWord());
    return { type: "for", name, words, body: body() };
  }

  #if(): Script {
    const branch = { type: "if", test: this.#listUntil(/then\b/y), body: this.#list() } as const;
    const next = this.expect(/(?:elif|else|fi)\b/y);
    if (next === "fi") return branch;
    const other = next === "elif" ? this.nested(() => this.#if()) : this.#listUntil(/fi\b/y);
    return { ...branch, other };
  }

  #case(): Script {
    const word = this.requiredWord();
    const branches: { patterns: Word[]; body: Script }[] = [];
    this.#skipLines();
    this.expect(/in\b/y);
    for (this.#skipLines(); !this.token(/esac\b/y); this.#skipLines()) {
      if (this.at === this.text.length) this.unexpected();
      this.take(/\(/y);
      const patterns = [this.requiredWord()];
      while (this.token(/\|/y)) patterns.push(this.requiredWord());
      this.expect(/\)/y);
      branches.push({ patterns, body: this.#list() });
      const end = this.expect(/;;&?|;&|(?=esac\b)/y);
      if (end.endsWith("&")) this.unsupported ??= end;
    }
    return { type: "case", word, branches };
  }

  /** Reads the inside of `[[ … ]]`. Its operators become words. */
  #condition(): Script {
    const words: Word[] = [];
    for (this.#skipLines(); !this.take(/\]\]/y); this.#skipLines()) {
      if (this.at === this.text.length) this.unexpected();
      const isPattern = literalOf(words.at(-1) ?? []) === "=~";
      const operator = !isPattern && this.take(/&&|\|\||[()<>]/y);
      const word = operator
        ? textWord(operator)
        : isPattern
          ? this.word(/[ \t\n]/)
          : this.requiredWord();
      words.push(word);
    }
    return { type: "[[", words };
  }

  #listUntil(end: RegExp, mayBeEmpty = false): Script {
    const list = this.#list();
    if (list.items.length === 0 && !mayBeEmpty) this.unexpected();
    this.expect(end);
    return list;
  }

  /** A line break after `|`, `&&` or `||` only continues the line. */
  #skipToOperand(): void {
    const start = this.at;
    this.#skipLines();
    const gap = this.text.slice(start, this.at);
    if (gap.includes("\n") && gap.trim() === "") this.continuations.push([start, this.at]);
  }

  #skipLines(): void {
    while (this.#newline());
  }
}
