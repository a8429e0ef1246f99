/** Picks from OpenCC's dictionaries the entries that lead to a course's own text, so that a browser loads only those. */
import hongKongWords from "opencc-js/dict/HKPhrases";
import hongKongWordsReversed from "opencc-js/dict/HKPhrasesRev";
import hongKongVariants from "opencc-js/dict/HKVariantsRev";
import simplifiedCharacters from "opencc-js/dict/TSCharacters";
import taiwanWords from "opencc-js/dict/TWPhrases";
import taiwanWordsReversed from "opencc-js/dict/TWPhrasesRev";
import taiwanVariants from "opencc-js/dict/TWVariantsRev";
import type { Spellings } from "@/lib/search/spellings";

type Entry = readonly [from: string, to: string];

const entriesOf = (...dictionaries: string[]): Entry[] =>
  dictionaries.flatMap((dictionary) =>
    dictionary.split("|").map((entry): Entry => {
      const [from = "", to = ""] = entry.split(" ");
      return [from, to];
    }),
  );

const simplifiedForms: ReadonlyMap<string, string> = new Map(entriesOf(simplifiedCharacters));
const regionalVariants = entriesOf(taiwanVariants, hongKongVariants);
/** Each word of Taiwan or Hong Kong, with a mainland word for it. */
const wordPairs = [
  ...entriesOf(taiwanWordsReversed, hongKongWordsReversed),
  ...entriesOf(taiwanWords, hongKongWords).map(([from, to]): Entry => [to, from]),
].filter(([regional]) => /^\p{Script=Han}{2,}$/u.test(regional));

/** A word that the course uses itself, such as 資料, is replaced only by one that it uses this many times as often. */
const dominance = 5;

/** The part of a text that decides its spellings. */
export const chineseIn = (text: string): string => text.replace(/\P{Script=Han}+/gu, " ");

/** @param text all of the text that a query can find */
export function spellingsFor(text: string): Spellings {
  const chinese = chineseIn(text);
  const characters = characterForms(chinese);
  return { words: regionalWords(chinese, characters), characters };
}

/** Maps each character to its most frequent form in the text. So a course may use either script. */
function characterForms(text: string): Record<string, string> {
  const counts = new Map<string, number>();
  for (const character of text) counts.set(character, (counts.get(character) ?? 0) + 1);
  const simplified = new Map(simplifiedForms);
  // Some regional variants, such as 著, are also simplified characters with a meaning of their own.
  for (const [variant, standard] of regionalVariants) {
    if (!simplified.has(variant) && !counts.has(variant))
      simplified.set(variant, simplified.get(standard) ?? standard);
  }

  const inText = new Set([...counts.keys()].flatMap((one) => [one, simplified.get(one)]));
  const groups = new Map<string, string[]>();
  for (const [form, simple] of simplified)
    if (inText.has(simple)) groups.set(simple, [...(groups.get(simple) ?? [simple]), form]);
  const countOf = (form: string) => counts.get(form) ?? 0;
  return Object.fromEntries(
    [...groups.values()].flatMap((forms) => {
      const commonest = forms.reduce((best, form) => (countOf(form) > countOf(best) ? form : best));
      return forms.flatMap((form) => (form === commonest ? [] : [[form, commonest]]));
    }),
  );
}

/** Maps each word of Taiwan or Hong Kong to the mainland word for it that the text uses most. */
function regionalWords(text: string, characters: Spellings["characters"]): Record<string, string> {
  const formOf = (one: string) =>
    characters[one] ?? (text.includes(one) ? one : (simplifiedForms.get(one) ?? one));
  const respell = (word: string) => Array.from(word, formOf).join("");
  const countOf = (word: string) => text.split(word).length - 1;
  const words: Record<string, string> = {};
  for (const [regional, mainland] of wordPairs) {
    const mainlandForm = respell(mainland);
    const mainlandCount = countOf(mainlandForm);
    if (mainlandCount === 0) continue;
    const respelled = respell(regional);
    const regionalCount = countOf(respelled);
    const earlier = words[regional];
    if (
      mainlandCount <= regionalCount * dominance ||
      (earlier && countOf(earlier) >= mainlandCount)
    )
      continue;
    // A word that the course has is never replaced when it is typed in the course's own characters.
    if (regionalCount === 0) words[respelled] = mainlandForm;
    if (regional !== respelled) words[regional] = mainlandForm;
  }
  return words;
}
