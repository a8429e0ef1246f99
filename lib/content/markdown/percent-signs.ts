/** Tells Obsidian's `%%` from that of printf, of R's modulo operator and of Jupyter's magics. */

const proseUses = [
  // 100%%
  /(?<=\d)%%(?![\p{L}%])/uy,
  // 7%%2 and a %% b
  /(?<=(?:\d|\b[a-z])( ?))%%\1(?:\d|[a-z]\b)/y,
  // "%%"
  /(?<=["'“(（])%%["'”)）]/y,
  // %%d and %%timeit
  /(?<!\S)%%(?:[b-z]|time(?:it)?|bash|sh|writefile|capture|html|sql|latex|prun)\b/y,
  // Use %% to…
  /(?<=\b(?:[Uu]se|[Ww]rite|operator) |运算符 ?|写成 ?)%%/y,
];

const topic = /printf|percent sign|modul(?:o|us)|remainder|百分号|取[模余]|求余/i;

/** Whether the text around a `%%` suggests that it is not a comment's delimiter. */
export function looksLikeProse(text: string, offset: number): boolean {
  const isKnownUse = proseUses.some((use) => {
    use.lastIndex = offset;
    return use.test(text);
  });
  if (isKnownUse) return true;
  const before = text.slice(text.lastIndexOf("\n", offset) + 1, offset);
  const after = text.slice(offset + 2, `${text}\n`.indexOf("\n", offset));
  const isInSentence = /\p{L}/u.test(before) && /^\s+\p{L}/u.test(after);
  return isInSentence && topic.test(before + after) && !`${before} ${after}`.includes("%%");
}

/**
 * Whether a `%%` is text. It must look like prose, and must not be needed to open a comment: the
 * delimiters after it, up to the next `%%` that looks like prose, form pairs without it.
 */
export function isProse(
  text: string,
  offset: number,
  isCode: (offset: number) => boolean,
): boolean {
  if (!looksLikeProse(text, offset)) return false;
  let delimiters = 0;
  let previous = offset;
  for (let at = offset; (at = text.indexOf("%%", at + 2)) >= 0;) {
    if (isCode(at)) continue;
    if (looksLikeProse(text, at) && !enclosesWords(text, previous, at)) break;
    previous = at;
    delimiters++;
  }
  return delimiters % 2 === 0;
}

/** Whether two `%%` touch the text between them from outside, as in `%%n is 42%%`. */
function enclosesWords(text: string, first: number, second: number): boolean {
  return /^\s%%\S[^]*\S$/.test((text[first - 1] ?? " ") + text.slice(first, second));
}

/** Whether the two `%%` of a comment may be unrelated, so that the author should be told. */
export function isAmbiguousComment(text: string, start: number, end: number): boolean {
  const startsLine = /^[\s>]*$/.test(text.slice(text.lastIndexOf("\n", start) + 1, start));
  const spansLines = !startsLine && text.slice(start, end).includes("\n");
  return spansLines || [start, end - 2].some((offset) => looksLikeProse(text, offset));
}
