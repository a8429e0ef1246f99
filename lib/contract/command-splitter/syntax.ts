/** The syntax tree of the shell language. The terminal runs it, and lessons and the command line use it to find where a command ends. */

/** `$name`, `${name[index]}`, `${#name}` or `${name:-argument}`. */
export interface Parameter {
  readonly type: "variable";
  readonly name: string;
  /** `#` asks for the length, and `!` for an array's indexes or the variable that the value names. */
  readonly prefix?: string | undefined;
  readonly index?: Word | undefined;
  readonly operator?: string | undefined;
  readonly argument?: Word | undefined;
  /** The replacement after `/`, or the length after `:`. */
  readonly second?: Word | undefined;
}

/** A piece of a word. An unquoted expansion is split into fields afterwards. */
export type Part = { readonly isQuoted: boolean } & (
  | { readonly type: "text"; readonly text: string }
  | Parameter
  /** `$(…)` is replaced by the script's output, and `<(…)` by the name of a file that holds it. */
  | { readonly type: "substitution" | "process"; readonly script: Script }
  | { readonly type: "arithmetic"; readonly expression: Word }
);
export type Word = readonly Part[];

export interface Redirect {
  /** `>`, `>>`, `>&`, `<`, `<<` or `<<<`. */
  readonly operator: string;
  /** A digit, `&` for both outputs, or empty. */
  readonly descriptor: string;
  /** For `<<` this is the document, which the parser reads after the rest of the line. */
  target: Word;
}

export interface Assignment {
  readonly name: string;
  readonly index: Word | undefined;
  /** Whether the operator is `+=`. */
  readonly appends: boolean;
  /** Whether the words are the items of an array. Otherwise there is one word. */
  readonly isArray: boolean;
  readonly words: readonly Word[];
}

export interface SimpleCommand {
  readonly type: "command";
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
  /** The words as they were written. An alias is put in front of the others. */
  readonly sources: readonly string[];
}

export type Script =
  | SimpleCommand
  | { readonly type: "list"; readonly items: readonly Script[] }
  | { readonly type: "|"; readonly items: readonly Script[] }
  | { readonly type: "&&" | "||"; readonly left: Script; readonly right: Script }
  | { readonly type: "!" | "subshell" | "time"; readonly body: Script }
  /** A background job. `source` is its text without the `&`. */
  | { readonly type: "&"; readonly body: Script; readonly source: string }
  | { readonly type: "redirect"; readonly body: Script; readonly redirects: readonly Redirect[] }
  | { readonly type: "if"; readonly test: Script; readonly body: Script; readonly other?: Script }
  | {
      readonly type: "while" | "until";
      readonly test: Script;
      readonly body: Script;
      /** The third expression of `for ((…; …; …))`. */
      readonly step?: Script;
    }
  | {
      readonly type: "for";
      readonly name: string;
      readonly words: readonly Word[];
      readonly body: Script;
    }
  | {
      readonly type: "case";
      readonly word: Word;
      readonly branches: readonly { readonly patterns: readonly Word[]; readonly body: Script }[];
    }
  | { readonly type: "function"; readonly name: string; readonly body: Script }
  | { readonly type: "[[" | "(("; readonly words: readonly Word[] };

export class ShellSyntaxError extends Error {
  /** The text ends too early, so an interactive shell asks for another line. */
  readonly isIncomplete: boolean;
  /** The construct, if it is valid in bash and this shell lacks it. */
  readonly unsupported: string | undefined;

  constructor(message: string, isIncomplete: boolean, unsupported?: string) {
    super(`syntax error: ${message}`);
    this.isIncomplete = isIncomplete;
    this.unsupported = unsupported;
  }
}

/** A word's text, unless it has an expansion. */
export function literalOf(word: Word): string | undefined {
  let text = "";
  for (const part of word) {
    if (part.type === "text") text += part.text;
    else return undefined;
  }
  return text;
}

/** A word's text, unless it has quotes or an expansion. Only such a word can be an operator or an alias. */
export const bareTextOf = ([part, more]: Word = []): string | undefined =>
  !more && part?.type === "text" && !part.isQuoted ? part.text : undefined;

const escapes: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  e: "\x1b",
  E: "\x1b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/**
 * Replaces backslash escapes, as `$'…'`, `printf` and `echo -e` do.
 * @param literal the characters that a backslash only quotes
 */
export const unescaped = (text: string, literal = "\\"): string =>
  text.replace(
    /\\(?:(0[0-7]{0,3}|[1-7][0-7]{0,2})|(x[\da-fA-F]{1,2}|u[\da-fA-F]{4})|([^]))/g,
    (all, octal?: string, hex?: string, sign: string = "") => {
      if (octal) return String.fromCharCode(parseInt(octal, 8));
      if (hex) return String.fromCharCode(parseInt(hex.slice(1), 16));
      return escapes[sign] ?? (literal.includes(sign) ? sign : all);
    },
  );
