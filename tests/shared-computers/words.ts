export const wordsIn = (text = ""): string[] => text.split(" ").filter(Boolean);

/** Every edit adds a unique word that names its author. This follows who may have each word. */
export class Words {
  /** The words that must be in a draft at the end. */
  readonly owedCode = new Set<string>();
  /** The words that must be in the work outside the lab. */
  readonly owedOther = new Set<string>();
  /** For each word of a guest: its browser, and the accounts whose owners have said that it is theirs. */
  readonly #ofGuests = new Map<string, { browser: object; claimedBy: Set<string> }>();
  count = 0;

  create(author: string, browser: object): string {
    const word = `${author}${++this.count}`;
    if (author === "guest") this.#ofGuests.set(word, { browser, claimedBy: new Set() });
    return word;
  }

  /** The user takes the work that guests have done in the browser so far. */
  claim(user: string, browser: object): void {
    for (const word of this.#ofGuests.values())
      if (word.browser === browser) word.claimedBy.add(user);
  }

  checkOwner(user: string, verb: string, text: string): void {
    const foreign = wordsIn(text).find(
      (word) => !word.startsWith(user) && !this.#ofGuests.get(word)?.claimedBy.has(user),
    );
    if (foreign) throw new Error(`Somebody else's work: ${user} ${verb} ${foreign}.`);
  }
}

export function expectAll(owed: ReadonlySet<string>, text: string, problem: string): void {
  const found = wordsIn(text);
  const missing = [...owed].filter((word) => !found.includes(word));
  if (missing.length > 0) throw new Error(`${problem}: ${missing}.`);
}
