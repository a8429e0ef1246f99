/** Turns text into search terms. The index and the queries must agree on these rules. */

const stopWords = new Set(
  `a about after all an and any are as at be been before between but by can cannot could did do does
  doesn don for from get gets had happen happens has have how i if in into is isn it its just me mean
  means my no not of on or s should so still t than that the their them then there these they this
  to too use used versus vs was we were what when where whether which while who why will with won
  work works would you your`.split(/\s+/),
);

/** Question words, conjunctions, particles and pronouns. Each may also be a part of a longer word, as 和 is of 调和. */
const chineseStopWords =
  /为什么|什么|怎么办|怎么|怎样|如何|为何|哪些|哪里|可以|能否|是否|不是|一个|这些|这样|没有|以及|如果|因为|所以|但是|而且|并且|然后|于是|因此|否则|仍然|它们|我们|已经|时候|之后|之前|一直|意思|原理|区别|到底|多少|[的了是在和与或也都就还把被让给它这那你我吗呢吧啊着哪很又才而但却]/g;

export const hasChinese = (text: string): boolean => /\p{Script=Han}/u.test(text);

/** Each Latin word or identifier, followed by its parts if it is in camel case. */
export function latinTerms(text: string): string[] {
  return (text.normalize("NFKC").match(/[a-z\d]+/gi) ?? [])
    .flatMap((word) => {
      const parts = word.split(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/);
      return parts.length > 1 ? [word, ...parts] : [word];
    })
    .map((word) => word.toLowerCase())
    .filter((word) => word.length > 1 && !stopWords.has(word))
    .map(stem);
}

/** Each pair of neighboring Latin words as one term, so that a pasted message ranks above its scattered words. */
export function wordPairs(text: string): string[] {
  const words = text.toLowerCase().match(/[a-z]+|\d+/g) ?? [];
  return words.slice(1).map((word, at) => `${words[at]}_${word}`);
}

/** Removes inflections only. A full stemmer would turn "finalizer" into "final" and "informer" into "inform". */
function stem(word: string): string {
  return word
    .replace(/(?<=...)ie[sd]$/, "y")
    .replace(/(?<=..[^siu])s$/, "")
    .replace(/(?<=[aeiouy].*)(?<=...)(?:([dgmnpt])\1)?(?:(?<!e)ed|ing)$/, "$1")
    .replace(/(?<=...)e$/, "");
}

/** The pairs of neighboring characters in a Chinese word or phrase, or the single character. */
export function characterPairs(phrase: string): string[] {
  return Array.from({ length: Math.max(1, phrase.length - 1) }, (_, at) =>
    phrase.slice(at, at + 2),
  );
}

/**
 * The Chinese terms of a query. The index's own pairs tell its words apart, so the result does not
 * depend on a browser's dictionary.
 * @param isKnown whether the index has this pair of characters
 */
export function chineseQueryTerms(query: string, isKnown: (pair: string) => boolean): string[] {
  const isWithinWord = (at: number) =>
    at > 0 && at < query.length && isKnown(query.slice(at - 1, at + 1));

  const phrases = query.replace(chineseStopWords, (word, at: number) =>
    isWithinWord(at) || isWithinWord(at + word.length) ? word : " ",
  );
  return (phrases.match(/\p{Script=Han}+/gu) ?? []).flatMap((run) => {
    const pairs = characterPairs(run).filter(isKnown);
    // Characters that belong to no known pair may be words by themselves.
    const rest = run.split("").filter((one) => !pairs.some((pair) => pair.includes(one)));
    return [...pairs, ...rest];
  });
}

/** Whether a word consists of stop words alone, as 就是 does. */
export const isChineseStopWord = (word: string): boolean =>
  word.replace(chineseStopWords, "") === "";
