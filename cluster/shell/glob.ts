/** The shell's patterns: `*`, `?` and `[…]`. A backslash makes the next character literal. */
import type { FileSystem } from "./file-system";
import { NotSimulated } from "./process";

type Token = "*" | ((character: string) => boolean);

const classes: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z\d]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /\p{Cc}/u,
  digit: /\d/,
  graph: /[!-~]/,
  lower: /[a-z]/,
  print: /[ -~]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /[ \t-\r]/,
  upper: /[A-Z]/,
  xdigit: /[\dA-Fa-f]/,
};

/** The test for a class such as `[:digit:]`. */
export function characterClass(name: string): RegExp {
  if (!Object.hasOwn(classes, name)) throw new NotSimulated(`[:${name}:]`);
  return classes[name]!;
}

export const escapeGlob = (text: string): string => text.replace(/[\\*?[\]!^-]/g, "\\$&");

function setOf(inside: string): Token {
  const isNegated = /^[!^]/.test(inside);
  const tests = [
    ...inside.slice(isNegated ? 1 : 0).matchAll(/\[:(\w+):\]|\\?([^])(?:-\\?([^]))?/g),
  ].map(([, name, from = "", to = from]) =>
    name
      ? (character: string) => characterClass(name).test(character)
      : (character: string) => character >= from && character <= to,
  );
  return (character) => tests.some((test) => test(character)) !== isNegated;
}

const tokensOf = (pattern: string): Token[] =>
  [...pattern.matchAll(/\*+|\?|\[([!^]?\]?(?:\[:\w+:\]|\\[^]|[^\]\\[]){0,200})\]|\\?([^])/g)].map(
    ([all, set, literal]) => {
      if (literal !== undefined) return (character) => character === literal;
      return all[0] === "*" ? "*" : all === "?" ? () => true : setOf(set!);
    },
  );

/** A compiled pattern. It follows all ways to match at once, so it never backtracks. */
export class Glob {
  readonly #tokens: readonly Token[];
  readonly #spend: (units: number) => void;

  constructor(pattern: string, spend: (units: number) => void) {
    this.#tokens = tokensOf(pattern);
    this.#spend = spend;
  }

  matches(text: string): boolean {
    return this.lengths(text).at(-1) === text.length;
  }

  /** The lengths of all matches that start at `start`, or that end at the text's end, the shortest first. */
  lengths(text: string, start: number | "end" = 0): number[] {
    const tokens = start === "end" ? [...this.#tokens].reverse() : this.#tokens;
    const lengths: number[] = [];
    let states = new Set([0]);
    for (let length = 0; states.size > 0; length++) {
      for (const state of states) if (tokens[state] === "*") states.add(state + 1);
      this.#spend(states.size);
      if (states.has(tokens.length)) lengths.push(length);
      const character = text[start === "end" ? text.length - 1 - length : start + length];
      if (character === undefined) break;
      const next = new Set<number>();
      for (const state of states) {
        const token = tokens[state];
        if (token === "*") next.add(state);
        else if (token?.(character)) next.add(state + 1);
      }
      states = next;
    }
    return lengths;
  }
}

/** The existing paths that match a pattern, sorted. */
export function matchingPaths(
  pattern: string,
  files: FileSystem,
  path: (name: string) => string,
  spend: (units: number) => void,
): string[] {
  let found = [""];
  for (const [i, segment] of pattern.split("/").entries()) {
    const glob = new Glob(segment, spend);
    found = found.flatMap((before) => {
      const directory = i === 0 ? "" : `${before}/`;
      spend(20);
      if (!/[*?[]/.test(segment)) {
        return segment || i === 0 || files.list(path(directory))
          ? directory + segment.replace(/\\([^])/g, "$1")
          : [];
      }
      const names = files.list(path(directory)) ?? [];
      return names
        .filter((name) => (name[0] !== "." || segment[0] === ".") && glob.matches(name))
        .map((name) => directory + name);
    });
  }
  return found.filter((name) => files.exists(path(name)));
}
