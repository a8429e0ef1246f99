import type { Part, Word } from "./parser";
import { fewEnough } from "./state";

/** An unquoted character, or a part in which braces mean nothing. */
type Item = string | Part;

/** `1..5`, `01..10..2` or `a..e`. */
function sequenceOf(text: string): string[] | undefined {
  const [, from, to, by = "1"] =
    /^(-?\d+)\.\.(-?\d+)(?:\.\.-?(\d+))?$/.exec(text) ??
    /^([a-z])\.\.([a-z])(?:\.\.-?(\d+))?$/i.exec(text) ??
    [];
  if (from === undefined || to === undefined) return undefined;
  const isNumber = /\d/.test(from);
  const [first, last] = [from, to].map((end) => (isNumber ? Number(end) : end.charCodeAt(0))) as [
    number,
    number,
  ];
  const step = (Number(by) || 1) * (first > last ? -1 : 1);
  // A leading zero at either end pads all numbers to the same width.
  const width = /(^|\.)-?0\d/.test(`${from}.${to}`) ? Math.max(from.length, to.length) : 0;
  return Array.from(fewEnough({ length: Math.floor((last - first) / step) + 1 }), (_, i) => {
    const value = first + i * step;
    if (!isNumber) return String.fromCharCode(value);
    return value < 0
      ? `-${String(-value).padStart(width - 1, "0")}`
      : String(value).padStart(width, "0");
  });
}

/** The alternatives of the first brace expression in the items, each with the text around it. */
function expandFirst(items: readonly Item[], spend: (units: number) => void): Item[][] | undefined {
  for (let start = items.indexOf("{"); start >= 0; start = items.indexOf("{", start + 1)) {
    const pieces: Item[][] = [[]];
    let end = start + 1;
    for (let depth = 0; end < items.length && (items[end] !== "}" || depth > 0); end++) {
      const item = items[end]!;
      depth += item === "{" ? 1 : item === "}" ? -1 : 0;
      if (item === "," && depth === 0) pieces.push([]);
      else pieces.at(-1)!.push(item);
    }
    spend(end - start);
    if (end === items.length) continue;
    const text = pieces[0]!.map((item) => (typeof item === "string" ? item : " ")).join("");
    const choices = pieces.length > 1 ? pieces : sequenceOf(text)?.map((one) => one.split(""));
    if (!choices) continue;
    spend(choices.length * (1 + items.length / 4));
    return choices.map((choice) => [...items.slice(0, start), ...choice, ...items.slice(end + 1)]);
  }
  return undefined;
}

/** Expands `a{b,c}` and `{1..3}` to several words. */
export function expandBraces(word: Word, spend: (units: number) => void): Word[] {
  if (!word.some((part) => part.type === "text" && !part.isQuoted && part.text.includes("{")))
    return [word];
  const words: Word[] = [];
  const pendingWords = [
    word.flatMap((part): Item[] =>
      part.type === "text" && !part.isQuoted ? part.text.split("") : [part],
    ),
  ];
  for (let items; (items = pendingWords.pop());) {
    const expanded = expandFirst(items, spend);
    for (const one of expanded?.reverse() ?? []) pendingWords.push(one);
    if (!expanded) {
      words.push(
        items.map((item) =>
          typeof item === "string" ? { type: "text", text: item, isQuoted: false } : item,
        ),
      );
    }
    fewEnough(words);
  }
  return words;
}
