import type { Root } from "mdast";
import { visit } from "unist-util-visit";

const chinese = /[\p{Script=Han}\u2014\u2018-\u201d\u2026\u3000-\u303f\uff00-\uffef]/u;

/**
 * Markdown lets a bare address run on to the next space; behind one in a Chinese sentence there is none. So it ends at the first
 * Chinese sign here, and is written out as `[address](address)`. One that has such signs in it is for the author to write so.
 *
 * @param parse how the text is read; it is read again only where an address ran on
 */
export function endAutolinks(
  body: string,
  parse: (body: string) => Root,
): { body: string; tree: Root } {
  const tree = parse(body);
  const found: { at: number; address: string }[] = [];
  visit(tree, "link", ({ children, position, url }) => {
    const at = position?.start.offset;
    // A link with words of its own has them behind a bracket.
    if (at === undefined || children[0]?.position?.start.offset !== at) return;
    const text = body.slice(at, position?.end.offset);
    const end = text.search(chinese);
    if (end > 0 && url) found.push({ at, address: withoutTrail(text.slice(0, end)) });
  });
  if (found.length === 0) return { body, tree };
  const written = found.reduceRight((text, { at, address }) => {
    // A backslash before a parenthesis or bracket would start a formula.
    const plain = address.replace(/[\\`*_&<>(){}[\]]/g, (sign) => `&#${sign.charCodeAt(0)};`);
    return `${text.slice(0, at)}[${plain}](${address.startsWith("www.") ? "http://" : ""}${plain})${text.slice(at + address.length)}`;
  }, body);
  return endAutolinks(written, parse);
}

/** Without what belongs to the sentence: a full stop, or the bracket around the address. */
function withoutTrail(address: string): string {
  const shorter = address.replace(/[?!.,:;*_~'"]$/, "");
  const closes = shorter.endsWith(")") && shorter.split(")").length > shorter.split("(").length;
  if (closes) return withoutTrail(shorter.slice(0, -1));
  return shorter === address ? address : withoutTrail(shorter);
}
