/** Splits Chinese into the terms of an index. Only the build does this, so no browser's dictionary matters. */
import { characterPairs, isChineseStopWord } from "./terms";

/** A stop word and a lone character are a word if they meet this often, and in this share of that character's uses. */
const minJointCount = 2;
const minJointShare = 0.2;
/** A lone character that is used this often, such as 会, tells no section's body from another. */
const maxLoneCount = 500;

let segmenter: Intl.Segmenter | undefined;

/** The words of each run of Chinese characters. */
function segment(text: string): string[][] {
  segmenter ??= new Intl.Segmenter("zh", { granularity: "word" });
  return (text.match(/\p{Script=Han}+/gu) ?? []).map((run) =>
    Array.from(segmenter!.segment(run), (word) => word.segment),
  );
}

const isLone = (word: string | undefined): boolean =>
  word?.length === 1 && !isChineseStopWord(word);

/** The two characters at which a word meets the one before it. */
function jointAt(words: readonly string[], at: number): string {
  return (words[at - 1]?.slice(-1) ?? "") + (words[at]?.slice(0, 1) ?? "");
}

function countEach(items: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}

/** The words that begin with a stop word, such as 在线, whose second character would otherwise be left over. */
function findJoinedPairs(runs: readonly string[][]): string[] {
  const leftOver = runs.flatMap((words) =>
    words.flatMap((word, at) =>
      isLone(word) && !isLone(words[at - 1]) && !isLone(words[at + 1]) ? [jointAt(words, at)] : [],
    ),
  );
  const uses = countEach(leftOver.map((joint) => joint.slice(-1)));
  return [...countEach(leftOver)]
    .filter(([pair]) => pair.length === 2 && isChineseStopWord(pair[0]!))
    .filter(
      ([pair, count]) => count >= Math.max(minJointCount, uses.get(pair[1]!)! * minJointShare),
    )
    .map(([pair]) => pair);
}

/**
 * Returns a function that lists a text's Chinese terms: the pairs of characters in each word. The
 * dictionary lacks many technical words, such as 集群 and 在线, and returns their characters one by
 * one. The course's glossary and texts say which of those belong together.
 */
export function createChineseIndexer(
  glossaryTerms: readonly string[],
  texts: readonly string[],
): (text: string, isBody: boolean) => string[] {
  const runs = texts.flatMap(segment);
  const counts = countEach(runs.flat().filter(isLone));
  const ownPairs = new Set([
    ...glossaryTerms
      .flatMap((term) => term.match(/\p{Script=Han}{2,}/gu) ?? [])
      .flatMap(characterPairs),
    ...findJoinedPairs(runs),
  ]);
  const isCommon = (word: string) => (counts.get(word) ?? 0) > maxLoneCount;

  return (text, isBody) =>
    segment(text).flatMap((words) =>
      words.flatMap((word, at) => {
        const joint = jointAt(words, at);
        const isJoined = ownPairs.has(joint) || (isLone(words[at - 1]) && isLone(word));
        const isLeftOut = isChineseStopWord(word) || (isBody && isCommon(word));
        return [...(isJoined ? [joint] : []), ...(isLeftOut ? [] : characterPairs(word))];
      }),
    );
}
