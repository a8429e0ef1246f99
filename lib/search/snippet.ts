import { hasChinese } from "./terms";

export interface SnippetPart {
  readonly text: string;
  readonly isMatch: boolean;
}

/** The passage of a text that has the most different search terms, with the matches marked. */
export function snippetOf(text: string, terms: readonly string[]): SnippetPart[] {
  const length = hasChinese(text) ? 90 : 170;
  // Terms are only letters, digits and underscores, so they need no escaping. A Latin term is a word's stem.
  const pattern = terms.map((term) => (hasChinese(term) ? term : `(?<![a-z])${term}[a-z]*`));
  const finder = new RegExp(`((?:${pattern.join("|") || "(?!)"})+)`, "gi");
  const matches = [...text.matchAll(finder)];
  const variety = (from: number) =>
    new Set(
      matches
        .filter(({ index }) => index >= from && index < from + length * 0.7)
        .map(([word]) => word.toLowerCase()),
    ).size;
  const best = matches.map(({ index }) => index).sort((a, b) => variety(b) - variety(a))[0] ?? 0;
  const start = passageStart(text, best, Math.floor(length * 0.3));
  const rest = text.slice(start);
  const shown = rest.length > length ? `${rest.slice(0, length).replace(/ \w*$/, "")}…` : rest;
  const passage = start > 0 ? `…${shown}` : shown;
  return passage.split(finder).map((part, index) => ({ text: part, isMatch: index % 2 === 1 }));
}

/** The start of the sentence, or else of a word, at most `reach` characters before the match. */
function passageStart(text: string, match: number, reach: number): number {
  if (match <= reach) return 0;
  const before = text.slice(match - reach, match);
  const lead = /^.*(?:[.?!] |[。？！])/.exec(before) ?? /^.*?[ ，、]/.exec(before);
  return match - reach + (lead?.[0].length ?? 0);
}
