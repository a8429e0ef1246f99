/** Derives an order, a title and an id from the name of a note or folder. */
import path from "node:path";
import { pinyin } from "pinyin-pro";

export const noteExtension = /\.(?:md|markdown|mdown|mkd|mdx)$/i;

/** A file's name, without a note's extension. */
export const stemOf = (file: string): string => path.basename(file).replace(noteExtension, "");

/** Whether a note with this name, without its extension, introduces its folder. */
export const isIndexName = (name: string): boolean => /^(?:readme|_?index)$/i.test(name);

const digits = "零一二三四五六七八九";
const numeral = `[〇${digits}十百]+`;
/** A numeral counts only where it is not part of a word, as it is in 一致性. */
const chineseNumber = new RegExp(
  `(?<=第)${numeral}|${numeral}(?=[章讲节课周篇]|\\P{Script=Han}|$)`,
  "gu",
);

/** Reads both 二十三 and 二三 as 23. */
function parseChineseNumber(written: string): number {
  let total = 0;
  let digit = 0;
  for (const character of written) {
    const unit = { 十: 10, 百: 100 }[character];
    if (unit) [total, digit] = [total + (digit || 1) * unit, 0];
    else digit = digit * 10 + Math.max(digits.indexOf(character), 0);
  }
  return total + digit;
}

function replaceChineseNumbers(name: string): string {
  return name
    .normalize("NFKC")
    .replace(chineseNumber, (written) => String(parseChineseNumber(written)));
}

const collator = new Intl.Collator("zh", { numeric: true, sensitivity: "base" });

/** Matches a Roman numeral up to 39 that stands alone. */
const romanNumber = /(?<![\p{L}\d])(?=[IVX])(X{0,3})(IX|IV|V?I{0,3})(?![\p{L}\d])/gu;
const romanDigits = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"];

/**
 * Spells a name so that it sorts before the names that continue it: `1 Pods` before `1.1 Labels`,
 * and `lab1.md` before `lab1-hints.md`.
 */
function spellNumbers(name: string): string {
  // A word for "chapter" is dropped, and the dot in a section's number becomes the last character.
  return replaceChineseNumbers(name.replace(noteExtension, ""))
    .replace(romanNumber, (_all, tens: string, ones: string) =>
      String(10 * tens.length + romanDigits.indexOf(ones)),
    )
    .replace(/^(?:第|ch(?:ap(?:ter)?)?)[\s._-]*(?=\d)/i, "")
    .replace(/(?<=\d)[._-](?=\d)/g, "\uffff");
}

/** Normalizes a name for the collator, so that only its words and numbers decide the order. */
function sortKey(name: string): string {
  // The parts 上, 中 and 下 become 0, 1 and 2. Each run of spaces and punctuation becomes one space,
  // which is dropped between a word and its number.
  return spellNumbers(name)
    .replace(/(?<=^|\P{L})[上中下](?=篇|\P{L}|$)/gu, (part) => String("上中下".indexOf(part)))
    .replace(/[\s\p{P}]+/gu, " ")
    .replace(/(?<=\D) (?=\d)/g, "");
}

const byCodes = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/** A note comes before the folder of the same name, which has its sections. */
const byKind = (a: string, b: string): number =>
  Number(noteExtension.test(b)) - Number(noteExtension.test(a)) || byCodes(a, b);

/** Sorts 2 before 10, V before IX, 第二章 before 第十章, and （上） before （下）. */
export function byNaturalOrder(a: string, b: string): number {
  return collator.compare(sortKey(a), sortKey(b)) || byKind(a, b);
}

/** Sorts as most site generators do, by character codes, but with numbers by their value. */
export function byCharacterCodes(a: string, b: string): number {
  const [first = "", second = ""] = [a, b].map((name) =>
    spellNumbers(name).replace(/\d+/g, (number) => number.padStart(12, "0")),
  );
  return byCodes(first, second) || byKind(a, b);
}

/** Whether a note or folder with this name opens a book. */
export const isPreface = (name: string): boolean =>
  /^(?:preface|foreword|introduction|前言|序言?|引言|导言|导读)$/i.test(stemOf(name));

/** A date or number that only sorts a name: `01-intro`, `2.1 Locks`, but not `2PC`. */
const orderPrefix =
  /^(?:\d{4}-\d\d-\d\d|\d{1,3}(?:\.\d+)*)(?:[\s._、-]+|(?=\p{Script=Han}))(?=\p{L})/u;

export const withoutOrderPrefix = (name: string): string => name.replace(orderPrefix, "");

/**
 * A number at the start is dropped only if it sorts the name, unlike the one in `3 Phase Commit`.
 * @param neighbors the names in the same folder, including this one
 */
export function titleFromName(name: string, neighbors: readonly string[] = []): string {
  const isSorted =
    /^0|^\d{4}-/.test(name) || neighbors.filter((each) => orderPrefix.test(each)).length > 1;
  const title = (isSorted ? withoutOrderPrefix(name) : name).normalize();
  // A name with spaces or capitals was written for people to read.
  if (/[\s\p{Lu}]/u.test(title) || !/\p{Ll}/u.test(title)) return title.replaceAll("_", " ");
  return title.replace(/[-_]+/g, " ").replace(/^./, (first) => first.toUpperCase());
}

/** The title of a course or a module may have no bold text and no links. */
export const plainTitle = (title: string): string => title.replace(/\*{2,}|(?<=\])(?=\()/g, " ");

/** Whether a name, such as `Ch01` or `第三讲`, is only a number. */
export function isOnlyNumber(name: string): boolean {
  return /^(?:第|ch|chap|chapter|lec|lecture|lesson|l|week|part|unit)?[\s_-]*[\d.-]+\s*[章讲节课周篇]?$/i.test(
    replaceChineseNumbers(name),
  );
}

const longestId = 48;

/**
 * Makes a valid id from a name, in pinyin if it is Chinese. An id that would not begin with a letter
 * gets `kind` as its prefix.
 */
export function idFrom(name: string, kind: "lesson" | "module"): string {
  // `第3章 时钟` becomes `3 时钟`, loses its order prefix, and is spelled in pinyin. Accents and
  // apostrophes are then dropped, and the runs of ASCII letters and digits are the words.
  const words = withoutOrderPrefix(
    replaceChineseNumbers(name).replace(/^第\s*(\d+)\s*(?:部分|[章讲节课周篇])[\s:]*/, "$1 "),
  )
    .replace(/\p{Script=Han}+/gu, (han) => ` ${pinyin(han, { toneType: "none", v: true })} `)
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, "")
    .replaceAll("c++", "cpp")
    .match(/[a-z0-9]+/g);
  const id = [...(/^[a-z]/.test(words?.[0] ?? "") ? [] : [kind]), ...(words ?? [])].join("-");
  if (id.length <= longestId) return id;
  // A long id is cut at the end of a word.
  return id.slice(0, longestId + 1).replace(/-[^-]*$/, "");
}

/** Windows forbids these as folder names, and `missions` has a meaning in content/. */
const reserved = /^(?:con|prn|aux|nul|(?:com|lpt)\d|missions|constructor)$/;

/** Adds the first free candidate to `taken` and returns it. The last one is numbered if needed. */
export function claimId(taken: Set<string>, ...candidates: readonly string[]): string {
  const isFree = (id: string) => !taken.has(id) && !reserved.test(id);
  let id = candidates.find(isFree);
  for (let count = 2; id === undefined; count++)
    id = [`${candidates.at(-1)}-${count}`].find(isFree);
  taken.add(id);
  return id;
}

/**
 * Keeps only a text's letters and digits, in lower case. Tools differ in the rest when they make an
 * anchor.
 */
export function lettersOf(text: string): string {
  return text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");
}

/** Whether one title is the other, or a longer form of it. */
export function areRelatedTitles(a: string, b: string): boolean {
  const [first = "", second = ""] = [a, b].map((title) => lettersOf(withoutOrderPrefix(title)));
  return first !== "" && second !== "" && (first.includes(second) || second.includes(first));
}
