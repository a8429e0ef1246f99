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

const initialsOf = (name: string): string =>
  wordsOf(name.replace(/\s*[(（].*/, ""))
    .map((word) => word.charAt(0))
    .join("");

/**
 * The terms with the typed text in a name, or as a name's initials. If there are none, the terms
 * whose definition has it. Case, spaces, hyphens, full-width letters and a plural make no difference.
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
  return named.length > 0 ? named : terms.filter(({ definition }) => contains(definition, query));
}
