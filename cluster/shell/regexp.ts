/** The regular expressions of grep, sed, awk and jq. RE2 matches them in linear time, as it does in Go. */
import { RE2JS } from "re2js";
import { messageOf } from "@/lib/contract/message-of";
import { CommandError, limited, NotSimulated } from "./process";

export type Dialect = "basic" | "extended" | "awk" | "perl";

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The whole match comes first. */
  readonly groups: readonly (string | undefined)[];
  /** Where each group starts, or -1. */
  readonly starts: readonly number[];
}

const maxSource = 2_000;

/** Makes a text match itself in every dialect but the basic one. */
export const escapePattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** Translates POSIX syntax with GNU's extensions to RE2's. */
export function translateRegExp(source: string, dialect: Dialect): string {
  if (dialect === "perl") return source;
  const isBasic = dialect === "basic";
  // A token is a bracket expression, or one character with an optional backslash. Only awk has escapes in
  // brackets.
  const tokens =
    dialect === "awk"
      ? /\[\^?\]?(?:\[:\w+:\]|\\[^]|[^\]\\[]|\[(?!:))*\]|\\?[^]/g
      : /\[\^?\]?(?:\[:\w+:\]|[^\][]|\[(?!:))*\]|\\?[^]/g;
  let isAtStart = true;
  return source.replace(tokens, (token, at: number) => {
    const wasAtStart = isAtStart;
    const character = token.at(-1)!;
    const isEscaped = token.length === 2 && token[0] === "\\";
    const rest = source.slice(at + token.length);
    isAtStart = false;
    if (token.length > 2) return dialect === "awk" ? token : token.replaceAll("\\", "\\\\");
    if ("(){}|+?".includes(character)) {
      // In the basic dialect, these are operators only when escaped. In the others, it is the reverse.
      if (isEscaped !== isBasic) return `\\${character}`;
      if (character === "(" && !isBasic && rest[0] === "?")
        throw new NotSimulated("(? in a pattern");
      isAtStart = character === "(" || character === "|";
      return character === "{" && rest[0] === "," ? "{0" : character;
    }
    if (isEscaped) {
      if (/[1-9]/.test(character)) throw new NotSimulated(`the back-reference ${token}`);
      if (dialect === "awk" && /[0abfvx]/.test(character))
        throw new NotSimulated(`${token} in a pattern`);
      if ("`'".includes(character)) return character === "`" ? "\\A" : "\\z";
      // RE2 only has \b, which means the same if a word is on the other side.
      const hasWord =
        character === "<"
          ? /^(\w|\[|\\?\(|\\w)/.test(rest)
          : /[\w\])*+}?]$/.test(source.slice(0, at));
      if ("<>".includes(character) && !hasWord)
        throw new NotSimulated(`${token} that is not next to a word`);
      if ("<>".includes(character) || (character === "y" && dialect === "awk")) return "\\b";
      return /[wWsSbB]/.test(character) || (dialect === "awk" && /[ntr]/.test(character))
        ? token
        : escapePattern(character);
    }
    if (character === "*" && wasAtStart) return isBasic ? "\\*" : "";
    if (character === "^") return (isAtStart = wasAtStart) || !isBasic ? character : "\\^";
    return character === "$" && isBasic && !/^($|\\[)|])/.test(rest) ? "\\$" : character;
  });
}

export class Pattern {
  readonly #spend: (units: number) => void;
  /** The pattern, if it is plain text. Then the library is not even loaded. */
  readonly #literal: string | undefined;
  readonly #compiled: RE2JS | undefined;

  /** @param flags RE2's, such as `i` */
  constructor(
    source: string,
    dialect: Dialect,
    spend: (units: number) => void,
    flags = "",
    isLongest = dialect !== "perl",
  ) {
    this.#spend = spend;
    if (source.length > maxSource)
      throw new CommandError(`a pattern may have ${maxSource} characters`, 2);
    const expression = translateRegExp(source, dialect);
    if (!flags && escapePattern(expression) === expression) {
      this.#literal = expression;
      return;
    }
    const [lookaround] =
      /(?<!\\)\(\?<?[=!]|\\K|\\[1-9]/.exec(expression.replaceAll("\\\\", "")) ?? [];
    if (lookaround) throw new NotSimulated(`${lookaround} in a pattern`);
    try {
      this.#compiled = RE2JS.compile(
        flags ? `(?${flags})${expression}` : expression,
        isLongest ? RE2JS.LONGEST_MATCH | RE2JS.DOTALL : 0,
      );
    } catch (error) {
      throw new CommandError(messageOf(error), 2);
    }
    spend(20 * this.#compiled.programSize());
  }

  /** The number of each named group. */
  get names(): Readonly<Record<string, number>> {
    return this.#compiled?.namedGroups() ?? {};
  }

  test(text: string): boolean {
    this.#charge(text.length);
    return this.#compiled ? this.#compiled.test(text) : text.includes(this.#literal!);
  }

  find(text: string): Match | undefined {
    for (const match of this.findAll(text)) return match;
    return undefined;
  }

  /** @param hasAdjacent whether an empty match counts right after another match, as in jq */
  *findAll(text: string, hasAdjacent = false): Generator<Match> {
    const matcher = this.#compiled?.matcher(text);
    this.#charge(text.length);
    for (let from = 0, previous = -1; from <= text.length;) {
      const start = matcher
        ? matcher.find(from)
          ? matcher.start()
          : -1
        : text.indexOf(this.#literal!, from);
      if (start < 0) return;
      const end = matcher ? matcher.end() : start + this.#literal!.length;
      const numbers = Array.from({ length: (matcher?.groupCount() ?? 0) + 1 }, (_, i) => i);
      this.#spend(5 * numbers.length);
      if (end > previous || hasAdjacent) {
        yield {
          start,
          end,
          groups: numbers.map((i) =>
            i === 0 ? text.slice(start, end) : (matcher!.group(i) ?? undefined),
          ),
          starts: numbers.map((i) => (i === 0 ? start : matcher!.start(i))),
        };
      }
      previous = end;
      from = end > start ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
    }
  }

  /** @param replacement gets the match's number, from 1, and returns undefined to keep the match */
  replace(text: string, replacement: (match: Match, number: number) => string | undefined): string {
    let result = "";
    let copied = 0;
    let number = 0;
    for (const match of this.findAll(text)) {
      result = limited(
        result +
          text.slice(copied, match.start) +
          (replacement(match, ++number) ?? match.groups[0]),
      );
      copied = match.end;
    }
    return result + text.slice(copied);
  }

  split(text: string): string[] {
    const pieces: string[] = [];
    let copied = 0;
    for (const { start, end } of this.findAll(text)) {
      if (end > start) {
        pieces.push(text.slice(copied, start));
        copied = end;
      }
    }
    return [...pieces, text.slice(copied)];
  }

  #charge(length: number): void {
    this.#spend(1 + length * (this.#compiled ? 0.5 + this.#compiled.programSize() / 50 : 0.01));
  }
}
