/** Recognizes the code that every student is given: the starter, and the code in a lab's texts. */
import { gramSize, gramsOf, hashRuns, listCodeTokens } from "../basics/grams";
import { type Token, tokenize } from "../basics/tokens";

/** Hints also dictate single calls, which are shorter than a gram. Those must match by name. */
const phraseSize = 4;

/** The code blocks and the inline code of a text in Markdown. */
export function listSnippets(markdown: string): string[] {
  const found = markdown.matchAll(/(`{3,}).*\n([^]*?)\1|`([^`\n]+)`/g);
  return [...found].map(([, , block, inline]) => block ?? inline ?? "");
}

function phrasesOf(code: readonly Token[]): number[] {
  const texts = code.map(({ text }) => text);
  return hashRuns(texts, phraseSize);
}

/** Returns a function that says for each token of some code whether it comes from these sources. */
export function createGivenCode(sources: readonly string[]): (code: readonly Token[]) => boolean[] {
  const given = sources.map((source) => listCodeTokens(tokenize(source)));
  const grams = new Set(given.flatMap(gramsOf));
  const phrases = new Set(given.flatMap(phrasesOf));

  return (code) => {
    const isGiven = code.map(() => false);
    for (const [start, hash] of gramsOf(code).entries())
      if (grams.has(hash)) isGiven.fill(true, start, start + gramSize);
    for (const [start, hash] of phrasesOf(code).entries())
      if (phrases.has(hash)) isGiven.fill(true, start, start + phraseSize);
    return isGiven;
  };
}
