/** Searches the missions and questions that a pool can have. */
import type { PoolEntry } from "./draft";

/** Removes the differences between a text as it is stored, as it is shown, and as it is typed. */
function normalize(text: string): string {
  return text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[`*"“”'‘’]/g, "");
}

/**
 * Returns a test for the entries that contain every word of the query.
 * @param findText returns more text of an entry, such as its options and its other language
 */
export function createEntryFilter(
  query: string,
  findText: (entry: PoolEntry) => string | undefined,
): (entry: PoolEntry) => boolean {
  // Chinese is often typed without spaces around a Latin word.
  const words = normalize(query).match(/\p{Script=Han}+|[^\s\p{Script=Han}]+/gu);
  if (!words) return () => true;
  return (entry) => {
    const { id, title, lesson, lessonNames } = entry;
    const text = normalize([id, title, lesson, ...lessonNames, findText(entry)].join("\n"));
    return words.every((word) => text.includes(word));
  };
}
