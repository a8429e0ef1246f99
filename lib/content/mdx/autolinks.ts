import type { Root } from "mdast";
import { visit } from "unist-util-visit";

const chinese = /[\p{Script=Han}\u2014\u2018-\u201d\u2026\u3000-\u303f\uff00-\uffef]/u;

/**
 * In Markdown, a bare URL runs to the next space, but a Chinese sentence has no spaces. This ends such a URL at the
 * first Chinese character, and rewrites it as `[url](url)`. An author must write a link for a URL that contains Chinese.
 *
 * @param parse parses the text. It is called again only if a URL was rewritten
 */
export function endAutolinks(
  body: string,
  parse: (body: string) => Root,
): { body: string; tree: Root } {
  const tree = parse(body);
  const found: { at: number; address: string }[] = [];
  visit(tree, "link", ({ children, position, url }) => {
    const at = position?.start.offset;
    // A link with its own text starts with a bracket, so its first child starts later.
    if (at === undefined || children[0]?.position?.start.offset !== at) return;
    const text = body.slice(at, position?.end.offset);
    const end = text.search(chinese);
    if (end > 0 && url) found.push({ at, address: trimTrailingPunctuation(text.slice(0, end)) });
  });
  if (found.length === 0) return { body, tree };
  const written = found.reduceRight((text, { at, address }) => {
    // A backslash before a parenthesis or bracket would start a formula.
    const plain = address.replace(/[\\`*_&<>(){}[\]]/g, (sign) => `&#${sign.charCodeAt(0)};`);
    return `${text.slice(0, at)}[${plain}](${address.startsWith("www.") ? "http://" : ""}${plain})${text.slice(at + address.length)}`;
  }, body);
  return endAutolinks(written, parse);
}

/** Removes the punctuation that belongs to the sentence, such as a period or the parenthesis around the URL. */
function trimTrailingPunctuation(address: string): string {
  const shorter = address.replace(/[?!.,:;*_~'"]$/, "");
  const hasUnmatchedParenthesis =
    shorter.endsWith(")") && shorter.split(")").length > shorter.split("(").length;
  if (hasUnmatchedParenthesis) return trimTrailingPunctuation(shorter.slice(0, -1));
  return shorter === address ? address : trimTrailingPunctuation(shorter);
}
