export interface FilteredTerm {
  /** Its names in all languages. */
  readonly names: readonly string[];
  readonly definition: string;
}

/** Splits at spaces and hyphens, and before each inner word of a name such as `StatefulSet`. */
const wordsOf = (text: string): string[] =>
  text
    .normalize("NFKC")
    .split(/[\s-]+|(?<=[a-z])(?=[A-Z])/)
    .map((word) => word.toLowerCase());

/** A match spans several words only from a word's beginning, or "hpa" would find "search path". */
function contains(text: string, query: string): boolean {
  const words = wordsOf(text);
  return words.some(
    (word, index) => word.includes(query) || words.slice(index).join("").startsWith(query),
  );
}

const withoutNote = (name: string): string => name.replace(/\s*[(（].*/, "");

const initialsOf = (name: string): string =>
  wordsOf(withoutNote(name))
    .map((word) => word.charAt(0))
    .join("");

/**
 * The terms with the typed text in a name, or as a name's initials. A term with exactly that name comes
 * first. If there are none, the terms whose definition has it. Case, spaces, hyphens, full-width
 * letters and a plural make no difference.
 */
export function filterTerms<Term extends FilteredTerm>(
  terms: readonly Term[],
  typed: string,
): Term[] {
  const query = wordsOf(typed).join("");
  const singular = query.replace(/(?<=\w{3})s$/, "");
  const named = terms.filter(({ names }) =>
    names.some((name) => contains(name, singular) || initialsOf(name) === query),
  );
  if (named.length === 0) return terms.filter(({ definition }) => contains(definition, query));

  const isExact = ({ names }: Term): boolean =>
    names.some((name) => [query, singular].includes(wordsOf(withoutNote(name)).join("")));
  return named.toSorted((a, b) => Number(isExact(b)) - Number(isExact(a)));
}
