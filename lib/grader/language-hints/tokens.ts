import jsTokens from "js-tokens";
import { code, type Code, type Span } from "./finding";

export interface Token extends Span {
  /** A `member` is a name after a dot. A `literal` is a number, a regular expression or a template. */
  readonly kind: "name" | "member" | "string" | "literal" | "sign";
  readonly text: string;
  readonly startsLine: boolean;
  /** The index of the innermost open bracket around the token, or -1. */
  readonly inside: number;
  /** The index of the matching bracket. */
  partner?: number | undefined;
}

export interface Comment extends Span {
  readonly opener: "//" | "#" | '"""';
  /** The index of the token before it on the same line, or -1. */
  readonly after: number;
}

/** The tokens from the first index up to, but without, the second. */
export type Range = readonly [from: number, to: number];

/** No search looks further than this many tokens, so the time is linear in the size of any file. */
const maxSearchTokens = 100;

/** Stands for any index outside the file, so that rules need no bounds checks. */
const emptyToken: Token = {
  kind: "sign",
  text: "",
  start: 0,
  end: 0,
  startsLine: true,
  inside: -1,
  partner: undefined,
};
const closerOf = new Map(Object.entries({ "(": ")", "[": "]", "{": "}", "`${": "}`" }));

/** The words of the three languages that cannot end an operand. */
const keywords = new Set(
  `and as async await case class const do elif else export extends for function if implements import in
   instanceof is keyof lambda let new not of or raise readonly return satisfies throw typeof var void
   while yield`.split(/\s+/),
);

/** The tokens of a file that may be TypeScript, Python, Go or a mix. Comments are set aside. */
export class Tokens {
  readonly text: string;
  readonly list: Token[] = [];
  readonly comments: Comment[] = [];
  readonly #openBrackets: number[] = [];

  constructor(text: string) {
    this.text = text;
    let end = 0;
    let skipTo = 0;
    let startsLine = true;
    for (const rawToken of jsTokens(text)) {
      const { type, value } = rawToken;
      const start = end;
      end += value.length;
      if (start < skipTo || type === "WhiteSpace" || type === "HashbangComment") continue;
      if (type === "LineTerminatorSequence" || type === "MultiLineComment") {
        startsLine ||= /[\n\r]/.test(value);
        continue;
      }
      const comment = this.#commentAt(start, value, startsLine);
      if (comment) {
        this.comments.push(comment);
        skipTo = comment.end;
      } else if (rawToken.type === "StringLiteral" && !rawToken.closed) {
        if (!startsLine) this.#dropWordsOfLine();
      } else {
        this.#add(type, value, start, startsLine);
        startsLine = false;
      }
    }
  }

  at(index: number): Token {
    return (index >= 0 && this.list[index]) || emptyToken;
  }

  /** Whether the token is one of these keywords or signs. */
  is(index: number, ...texts: readonly string[]): boolean {
    const { kind, text } = this.at(index);
    return kind !== "member" && texts.includes(text);
  }

  /** Whether the token is a name that could be a variable's. */
  isName(index: number): boolean {
    const { kind, text } = this.at(index);
    return kind === "name" && !keywords.has(text);
  }

  endsOperand(index: number): boolean {
    const { kind } = this.at(index);
    return kind === "name" ? this.isName(index) : kind !== "sign" || this.is(index, ")", "]");
  }

  /** Whether the token continues an expression, as an operator would. */
  followsOperand(index: number): boolean {
    const { startsLine, inside } = this.at(index);
    const close = this.at(index - 1).partner ?? -1;
    const followsHead = this.is(close, "(") && this.is(close - 1, "if", "for", "while");
    return (
      this.endsOperand(index - 1) && !followsHead && (!startsLine || this.is(inside, "(", "["))
    );
  }

  startsStatement(index: number): boolean {
    const { startsLine, inside } = this.at(index);
    return (
      (inside < 0 || this.is(inside, "{")) &&
      (startsLine || this.is(index - 1, "{", "}", ";", "else"))
    );
  }

  /** Whether no space separates the token from the one before it. */
  touches(index: number): boolean {
    return this.at(index - 1).end === this.at(index).start;
  }

  /** The index after the token, or after its closing bracket. */
  next(index: number): number {
    return Math.max(index, this.at(index).partner ?? index) + 1;
  }

  /** The first token of a range that is outside its brackets and passes the test, or -1. */
  search([from, to]: Range, test: (index: number) => boolean): number {
    for (let i = from, steps = 0; i < to && steps < maxSearchTokens; i = this.next(i), steps++)
      if (test(i)) return i;
    return -1;
  }

  find(range: Range, ...texts: readonly string[]): number {
    return this.search(range, (index) => this.is(index, ...texts));
  }

  split([from, to]: Range, separator = ","): Range[] {
    const parts: Range[] = [];
    let start = from;
    this.search([from, to], (index) => {
      if (this.is(index, separator)) {
        parts.push([start, index]);
        start = index + 1;
      }
      return false;
    });
    return start < to || (separator !== "," && parts.length > 0) ? [...parts, [start, to]] : parts;
  }

  /** The tokens between a bracket and its partner. Undefined if it is not closed. */
  within(open: number): Range | undefined {
    const { partner = -1 } = this.at(open);
    return partner > open ? [open + 1, partner] : undefined;
  }

  /** The end of the code that begins at `from`: a line break, a closing bracket or one of `stops`. */
  endOf(from: number, ...stops: readonly string[]): number {
    const { length } = this.list;
    const wraps = this.is(this.at(from).inside, "(", "[");
    const end = this.search(
      [from, length + 1],
      (i) =>
        i === length ||
        this.is(i, ")", "]", "}", "}`", ...stops) ||
        (i > from && !wraps && this.at(i).startsLine),
    );
    return end < 0 ? from : end;
  }

  /** The start of the code that ends before `to`: after a line break, an opening bracket or a token that passes the test. */
  startOf(to: number, isBefore: (index: number) => boolean): number {
    const { inside } = this.at(to);
    const wraps = this.is(inside, "(", "[");
    let start = to;
    for (
      let steps = 0;
      steps < maxSearchTokens && start - 1 > inside && !isBefore(start - 1);
      steps++
    ) {
      start = Math.min(start - 1, this.at(start - 1).partner ?? start);
      if (!wraps && this.at(start).startsLine) break;
    }
    return start;
  }

  span([from, to]: Range): Span {
    const { start } = this.at(from);
    return { start, end: to > from ? this.at(to - 1).end : start };
  }

  /** The code of a range, if it is short enough to be a name or a type. */
  textOf(range: Range): string {
    const { start, end } = this.span(range);
    return end - start > maxSearchTokens ? "…" : this.text.slice(start, end);
  }

  /** A range as code that a dot may follow. */
  operand(range: Range): Code {
    const isOperator = (i: number): boolean =>
      this.at(i).kind === "sign"
        ? !this.is(i, ".", "?.", "(", "[", "{", "`${")
        : this.at(i).kind === "name" && !this.isName(i);
    // A generator expression is rewritten as a method call.
    const isWhole = this.search(range, isOperator) < 0 || this.find(range, "for") >= 0;
    return isWhole ? this.span(range) : code`(${this.span(range)})`;
  }

  /** The offset at which the line of this offset ends. */
  lineEnd(offset: number): number {
    const lineBreak = /[\n\r]|$/g;
    lineBreak.lastIndex = offset;
    return lineBreak.exec(this.text)?.index ?? offset;
  }

  /** A line that lacks a quotation mark may have prose outside its strings. */
  #dropWordsOfLine(): void {
    for (let i = this.list.length - 1, steps = 0; i >= 0 && steps < maxSearchTokens; i--, steps++) {
      const token = this.at(i);
      if (token.kind === "name") this.list[i] = { ...token, kind: "member" };
      if (token.startsLine) return;
    }
  }

  #commentAt(start: number, value: string, startsLine: boolean): Comment | undefined {
    const after = startsLine ? -1 : this.list.length - 1;
    if (value.startsWith("//")) return { opener: "//", start, end: start + value.length, after };
    if (value.startsWith("#")) {
      // `#name` is a private member, unless a sentence follows it.
      const rest = this.text.slice(start + value.length, start + value.length + maxSearchTokens);
      const isSentence =
        /^ (?!in\b)\p{L}(?!.*[;={])/u.test(rest) && !this.is(this.list.length - 1, ".", "?.");
      return value === "#" || isSentence
        ? { opener: "#", start, end: this.lineEnd(start), after }
        : undefined;
    }
    const quotes = startsLine ? this.text.slice(start, start + 3) : "";
    if (quotes !== '"""' && quotes !== "'''") return undefined;
    const close = this.text.indexOf(quotes, start + 3);
    return { opener: '"""', start, end: close < 0 ? this.text.length : close + 3, after };
  }

  #add(type: string, value: string, start: number, startsLine: boolean): void {
    const index = this.list.length;
    const last = this.at(index - 1);
    const end = start + value.length;
    if (value === "=" && last.text === ":" && last.end === start) {
      this.list[index - 1] = { ...last, text: ":=", end };
      return;
    }
    const text = templateSigns.get(type) ?? value;
    const isMember = last.text === "." || last.text === "?." || type === "PrivateIdentifier";
    const plain = kinds.get(type) ?? "sign";
    const kind = plain === "name" && isMember ? "member" : plain;
    const open = this.#openBrackets.at(-1) ?? -1;
    const partner = open >= 0 && closerOf.get(this.at(open).text) === text ? open : undefined;
    if (partner !== undefined) {
      this.#openBrackets.pop();
      this.at(open).partner = index;
    }
    const inside = this.#openBrackets.at(-1) ?? -1;
    this.list.push({ kind, text, start, end, startsLine, inside, partner });
    if (kind === "sign" && closerOf.has(text)) this.#openBrackets.push(index);
  }
}

/** The text of a template is left out, and the code inside it is read like a list of arguments. */
const templateSigns = new Map([
  ["TemplateHead", "`${"],
  ["TemplateMiddle", ","],
  ["TemplateTail", "}`"],
]);

const kinds = new Map<string, Token["kind"]>([
  ["IdentifierName", "name"],
  ["PrivateIdentifier", "name"],
  ["StringLiteral", "string"],
  ["NumericLiteral", "literal"],
  ["RegularExpressionLiteral", "literal"],
  ["NoSubstitutionTemplate", "literal"],
  ["TemplateTail", "literal"],
]);
