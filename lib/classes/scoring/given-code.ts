/** Recognizes the code that every student is given: the starter, and the code in a lab's texts. */
import { gramSize, hashCode, type HashedCode, phraseSize } from "../basics/grams";
import { tokenize } from "../basics/tokens";

/** The code blocks and the inline code of a text in Markdown. */
export function listSnippets(markdown: string): string[] {
  const found = markdown.matchAll(/(`{3,}).*\n([^]*?)\1|`([^`\n]+)`/g);
  return [...found].map(([, , block, inline]) => block ?? inline ?? "");
}

/** Returns a function that says for each token of some code whether it comes from these sources. */
export function createGivenCode(sources: readonly string[]): (code: HashedCode) => boolean[] {
  const given = sources.map((source) => hashCode(tokenize(source)));
  const givenGrams = new Set(given.flatMap(({ grams }) => grams));
  const givenPhrases = new Set(given.flatMap(({ phrases }) => phrases));

  return ({ lines, grams, phrases }) => {
    /** The index after the last token that a match has covered so far. */
    let end = 0;
    return lines.map((_line, at) => {
      if (at < grams.length && givenGrams.has(grams[at]!)) end = at + gramSize;
      else if (end < at + phraseSize && givenPhrases.has(phrases[at]!)) end = at + phraseSize;
      return at < end;
    });
  };
}
