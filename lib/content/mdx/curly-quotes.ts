import type { Nodes, Root, Text } from "mdast";
import { SKIP, visit } from "unist-util-visit";

const chinese = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u;
/** A quote after one of these opens. */
const opener = /[\s([{—–/“‘（【《「『]/u;

/** The state of a paragraph at the current position. */
interface Context {
  last: string;
  /** The straight quotes that have opened a quotation which is not closed yet. */
  readonly open: Set<string>;
}

/** Typewriter quotes and apostrophes as a typesetter would set them. Works on one run of text; code must not be in it. */
export function curlyQuotes(
  text: string,
  context: Context = { last: " ", open: new Set() },
): string {
  const set = text.replace(/["']/g, (quote, index: number) => {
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
  return set;
}

/** For the short texts of YAML: all but `code` between backticks. */
export function curlyQuotesAroundCode(text: string): string {
  const context: Context = { last: " ", open: new Set() };
  return text
    .split(/(`[^`]+`)/)
    .map((part, index) => {
      if (index % 2 === 0) return curlyQuotes(part, context);
      context.last = "x";
      return part;
    })
    .join("");
}

/** Remark plugin. Code is no text node, so it keeps its quotes. */
export function setQuotes() {
  return (tree: Root): void => {
    if (!tree.data?.isMarkdown) return setIn(tree, { last: " ", open: new Set() });
    visit(tree, (node) => {
      if (!("children" in node) || !node.children.some(({ type }) => type === "text"))
        return undefined;
      setAroundChinese(node);
      return SKIP;
    });
  };
}

const inlineParents = /^(?:emphasis|strong|delete|link|mdxJsxTextElement)$/;

function setIn(node: Nodes, context: Context): void {
  if (node.type === "text") node.value = curlyQuotes(node.value, context);
  else if ("children" in node) {
    const inner = inlineParents.test(node.type) ? context : { last: " ", open: new Set<string>() };
    // A quote at the start of emphasis or a link opens, and one straight after it closes.
    if (!chinese.test(inner.last)) inner.last = " ";
    for (const child of node.children) setIn(child, inner);
    if (!chinese.test(inner.last)) inner.last = "x";
  } else context.last = node.type === "break" ? " " : "x";
}

/**
 * Notes have commands, JSON and primes (x') in their prose, which curly quotes would corrupt. So a
 * `.md` file keeps its quotes, except for a pair around Chinese text.
 */
function setAroundChinese(block: Nodes): void {
  const texts: Text[] = [];
  visit(block, "text", (node) => void texts.push(node));
  const set = texts
    .map(({ value }) => value)
    .join("")
    .replace(/([\w(=[{,:]?)"([^"]*)"/g, (whole, before: string, quoted: string) =>
      !before && chinese.test(quoted) ? `“${quoted}”` : whole,
    );
  let offset = 0;
  for (const node of texts) node.value = set.slice(offset, (offset += node.value.length));
}
