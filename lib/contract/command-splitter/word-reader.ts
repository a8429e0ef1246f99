import {
  ShellSyntaxError,
  unescaped,
  type Parameter,
  type Part,
  type Script,
  type Word,
} from "./syntax";

const maxDepth = 40;
export const wordEnd = /[ \t\r\n;&|()<>]/;
/** No character matches it, so a word extends to the end of the text. */
export const textEnd = /(?!)/;

/** Reads the shell's tokens and words. A subclass reads the commands that a word can contain. */
export abstract class WordReader {
  readonly text: string;
  at = 0;
  /** The characters of words that were outside all quotes, with a space between words. */
  bare = "";
  /** The first construct that this shell lacks. Parsing continues after it, so that the command's end is still found. */
  unsupported: string | undefined;
  /** The start and end of each run of blanks in which a line is continued. */
  readonly continuations: [number, number][] = [];
  protected depth: number;

  constructor(text: string, depth = 0) {
    this.text = text;
    this.depth = depth;
  }

  /** Reads the commands up to a closing parenthesis. */
  protected abstract parenthesized(): Script;
  protected abstract backquoted(source: string): Script;

  protected isAtWord(): boolean {
    this.skipBlanks();
    return !wordEnd.test(this.text[this.at] ?? " ") || this.peek(/[<>]\(/y) !== undefined;
  }

  protected requiredWord(): Word {
    if (!this.isAtWord()) this.unexpected(false);
    const opening = this.take(/[<>]\(/y);
    this.bare += " ";
    if (!opening) return this.word(wordEnd);
    if (opening === ">(") this.unsupported ??= ">(…)";
    return [{ type: "process", script: this.parenthesized(), isQuoted: true }];
  }

  /**
   * Reads up to the first character that matches `end`.
   * @param escapable inside quotes, the characters before which a backslash is removed
   */
  protected word(end: RegExp, isQuoted = false, escapable = /["$`\\\n]/y): Word {
    const parts: Part[] = [];
    const addText = (text: string, quoted = true) => {
      const last = parts.at(-1);
      if (!quoted) this.bare += text;
      if (last?.type === "text" && last.isQuoted === quoted)
        parts[parts.length - 1] = { ...last, text: last.text + text };
      else parts.push({ type: "text", text, isQuoted: quoted });
    };
    for (let character; (character = this.text[this.at]) !== undefined && !end.test(character);) {
      this.at++;
      if (character === "\\") {
        if (this.at === this.text.length) this.unexpected();
        const escaped = this.take(isQuoted ? escapable : /[^]/y) ?? character;
        if (escaped !== "\n") addText(escaped);
      } else if (character === "'" && !isQuoted) addText(this.#readUpTo(/[^']*/y, /'/y));
      else if (character === "$" && !isQuoted && this.take(/'/y))
        addText(unescaped(this.#readUpTo(/(?:\\[^]|[^'\\])*/y, /'/y), "\\'\"?"));
      else if (character === '"' && !isQuoted) {
        const inside = this.word(/"/, true);
        if (inside.length === 0) addText("");
        for (const part of inside) parts.push(part);
        this.expect(/"/y);
      } else if (character === "`") {
        const source = this.#readUpTo(/(?:\\[^]|[^`\\])*/y, /`/y).replace(/\\([$`\\])/g, "$1");
        parts.push({ type: "substitution", script: this.backquoted(source), isQuoted });
      } else if (character === "$") {
        const expansion = this.nested(() => this.#readExpansion(isQuoted));
        if (expansion) parts.push(expansion);
        else if (isQuoted || !this.peek(/"/y)) addText(character, isQuoted);
      } else addText(character + this.take(/[\w.=-]*/y), isQuoted);
    }
    return parts;
  }

  /** Reads an arithmetic expression, up to `end` outside parentheses. */
  protected arithmetic(end = /\)\)/y): Word {
    const expression: Part[] = [];
    for (let open = 0; ;) {
      for (const part of this.word(/[();"]/, true)) expression.push(part);
      if (open === 0 && this.take(end)) return expression;
      const text = this.expect(open === 0 ? /[("]/y : /[()"]/y);
      if (text === '"') continue;
      open += text === "(" ? 1 : -1;
      expression.push({ type: "text", text, isQuoted: true });
    }
  }

  #readUpTo(content: RegExp, closing: RegExp): string {
    const text = this.take(content) ?? "";
    if (!this.take(closing)) throw new ShellSyntaxError("unexpected end of file", true);
    return text;
  }

  /** Reads what follows a `$`. Undefined if the `$` is an ordinary character. */
  #readExpansion(isQuoted: boolean): Part | undefined {
    if (this.take(/\(\(/y)) return { type: "arithmetic", expression: this.arithmetic(), isQuoted };
    if (this.take(/\(/y)) return { type: "substitution", script: this.parenthesized(), isQuoted };
    if (this.take(/\{/y)) return { ...this.#readParameter(isQuoted), isQuoted };
    if (this.peek(/\[/y) && !isQuoted) this.unsupported ??= "$[…]";
    const name = this.take(/[A-Za-z_]\w*|[\d?#@*$!-]/y);
    return name ? { type: "variable", name, isQuoted } : undefined;
  }

  #readParameter(isQuoted: boolean): Parameter {
    const start = this.at;
    const prefix = this.take(/[#!](?=[\w@*])/y);
    const name = this.take(/[A-Za-z_]\w*|\d+|[?#@*$!-]/y) ?? "";
    const index = this.index();
    const operator = this.take(/:?[-=+?]|##?|%%?|\/[/#%]?|\^\^?|,,?|:/y);
    const separator = operator === ":" ? /[:}]/ : operator?.[0] === "/" ? /[/}]/ : /\}/;
    // Within double quotes, a default value has its own double quotes, but single quotes are text.
    const isValue = /[-=+?]/.test(operator ?? "");
    const argument =
      isQuoted && isValue && !this.peek(/"/y)
        ? this.word(separator, true, /["$`\\\n}]/y)
        : this.word(separator);
    const second = this.take(/[:/]/y) ? this.word(/\}/) : undefined;
    this.expect(/\}/y);
    if (
      !name ||
      (!operator && argument.length > 0) ||
      (/^[,^]/.test(operator ?? "") && argument.length > 0)
    )
      this.unsupported ??= `\${${this.text.slice(start, this.at)}`;
    return { type: "variable", name, prefix, index, operator, argument, second };
  }

  /** Reads the `[…]` after an array's name, if there is one. */
  protected index(): Word | undefined {
    if (!this.take(/\[/y)) return undefined;
    const index = this.word(/\]/);
    this.expect(/\]/y);
    return index;
  }

  protected nested<T>(parse: () => T): T {
    if (++this.depth > maxDepth) throw new ShellSyntaxError("nested too deeply", false);
    const result = parse();
    this.depth--;
    return result;
  }

  /** Skips blanks and a comment. It is only called where a word could start. */
  protected skipBlanks(): void {
    const start = this.at;
    if (this.take(/(?:[ \t\r]|\\\n)*/y)?.includes("\\")) this.continuations.push([start, this.at]);
    this.take(/#[^\n]*/y);
  }

  protected peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0];
  }

  protected take(pattern: RegExp): string | undefined {
    const found = this.peek(pattern);
    this.at += found?.length ?? 0;
    return found;
  }

  protected token(pattern: RegExp): string | undefined {
    this.skipBlanks();
    return this.take(pattern);
  }

  protected expect(pattern: RegExp): string {
    return this.token(pattern) ?? this.unexpected();
  }

  /** @param mayContinue whether another line could supply what is missing */
  protected unexpected(mayContinue = true): never {
    const next = this.peek(/\w+|&&|\|\||;;|[^]/y);
    if (next === undefined && mayContinue)
      throw new ShellSyntaxError("unexpected end of file", true);
    throw new ShellSyntaxError(
      `unexpected ${next && next !== "\n" ? JSON.stringify(next) : "end of line"}`,
      false,
    );
  }
}
