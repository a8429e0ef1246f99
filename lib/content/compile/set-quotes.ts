import type { Nodes, Root, Text } from "mdast";
import { SKIP, visit } from "unist-util-visit";
import { chinese, curlyQuotes, type QuoteContext } from "../schema/curly-quotes";

/** Remark plugin: makes straight quotes curly. Code is not a text node, so it keeps its quotes. */
export function setQuotes() {
  return (tree: Root): void => {
    if (!tree.data?.isMarkdown) return curlQuotesIn(tree, { last: " ", open: new Set() });
    visit(tree, (node) => {
      if (!("children" in node) || !node.children.some(({ type }) => type === "text"))
        return undefined;
      curlQuotesAroundChinese(node);
      return SKIP;
    });
  };
}

const inlineParents = /^(?:emphasis|strong|delete|link|mdxJsxTextElement)$/;

/**
 * `context.last` is the preceding character. It is set to " " where a quote should open, and to "x"
 * where one should close.
 */
function curlQuotesIn(node: Nodes, context: QuoteContext): void {
  if (node.type === "text") node.value = curlyQuotes(node.value, context);
  else if ("children" in node) {
    const inner = inlineParents.test(node.type) ? context : { last: " ", open: new Set<string>() };
    // A quote at the start of emphasis or a link opens, and one straight after it closes.
    if (!chinese.test(inner.last)) inner.last = " ";
    for (const child of node.children) curlQuotesIn(child, inner);
    if (!chinese.test(inner.last)) inner.last = "x";
  } else context.last = node.type === "break" ? " " : "x";
}

/**
 * Notes have commands, JSON and primes (x') in their prose, which curly quotes would corrupt. So a
 * `.md` file keeps its quotes, except for a pair around Chinese text.
 */
function curlQuotesAroundChinese(block: Nodes): void {
  const texts: Text[] = [];
  visit(block, "text", (node) => void texts.push(node));
  const curled = texts
    .map(({ value }) => value)
    .join("")
    .replace(/([\w(=[{,:]?)"([^"]*)"/g, (whole, before: string, quoted: string) =>
      !before && chinese.test(quoted) ? `“${quoted}”` : whole,
    );
  let offset = 0;
  for (const node of texts) node.value = curled.slice(offset, (offset += node.value.length));
}
