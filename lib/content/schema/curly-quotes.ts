export const chinese = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u;
/** A quote after one of these opens. */
const opener = /[\s([{—–/“‘（【《「『]/u;

/** The state of a paragraph at the current position. */
export interface QuoteContext {
  /** The character before the text. After code it is "x", so that a quote closes as it does after a word. */
  last: string;
  /** The straight quotes that have opened a quotation which is not closed yet. */
  readonly open: Set<string>;
}

/** Replaces straight quotes and apostrophes with curly ones. The text must not contain code. */
export function curlyQuotes(
  text: string,
  context: QuoteContext = { last: " ", open: new Set() },
): string {
  const curled = text.replace(/["']/g, (quote, index: number) => {
    const before = text[index - 1] ?? context.last;
    const after = text[index + 1] ?? "";
    const isOpen = context.open.has(quote);
    // Chinese has no spaces that would tell an opening quote from a closing one, so quotes alternate.
    const isInChinese = chinese.test(before) || (chinese.test(after) && !/\w/.test(before));
    const startsInner =
      /["']/.test(before) && before !== quote && context.open.has(before) && !isOpen;
    const opens = isInChinese ? !isOpen : opener.test(before) || startsInner;
    if (opens) context.open.add(quote);
    else if (quote === '"' || !/[a-z]/i.test(after)) context.open.delete(quote);
    return (quote === '"' ? "“”" : "‘’").charAt(opens ? 0 : 1);
  });
  context.last = text.at(-1) ?? context.last;
  return curled;
}

/** Curls the quotes of a short text from YAML, except in `code` between backticks. */
export function curlyQuotesAroundCode(text: string): string {
  const context: QuoteContext = { last: " ", open: new Set() };
  return text
    .split(/(`[^`]+`)/)
    .map((part, index) => {
      if (index % 2 === 0) return curlyQuotes(part, context);
      context.last = "x";
      return part;
    })
    .join("");
}
