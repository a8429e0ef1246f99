/** Chinese has no spaces between words, so the end of a wrapped line must not become one. */

const wide = String.raw`[\p{Script=Han}\u3000-\u30ff\uff00-\uffef]`;
const fullWidthMark = String.raw`[\u3001-\u3004\u3008-\u301f！（），：；？]`;
/** English has these marks too. */
const wideOrMark = `(?:${wide}|[“”‘’—…·])`;
const lineEnd = String.raw`[ \t]*\n[ \t]*`;

const hasWide = new RegExp(wide, "u");
const wrap = new RegExp(
  [
    `(?<=${wideOrMark}["']?)${lineEnd}(?=["']?${wideOrMark})`,
    String.raw`(?<=${fullWidthMark})${lineEnd}(?=\S)`,
    String.raw`(?<=\S)${lineEnd}(?=${fullWidthMark})`,
  ].join("|"),
  "gu",
);

/** Matches where two lines such as `优点：快` and `缺点：慢` meet. They are items, and no wrapped sentence. */
const betweenItems = /(?<=^\p{Script=Han}{1,4}：.*\p{Script=Han})\s+\p{Script=Han}{1,4}：/muy;

/** The line endings of a paragraph that stand for no space, with the indentation around them. */
export function findChineseWraps(paragraph: string): { start: number; end: number }[] {
  if (!paragraph.includes("\n") || !hasWide.test(paragraph)) return [];
  return [...paragraph.matchAll(wrap)].flatMap(({ 0: found, index }) => {
    betweenItems.lastIndex = index;
    return betweenItems.test(paragraph) ? [] : { start: index, end: index + found.length };
  });
}

export function removeChineseWraps(paragraph: string): string {
  let joined = paragraph;
  for (const { start, end } of findChineseWraps(paragraph).reverse())
    joined = joined.slice(0, start) + joined.slice(end);
  return joined;
}
