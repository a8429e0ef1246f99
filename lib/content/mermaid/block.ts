import type { Code, Nodes } from "mdast";

/** Whether a node is a code block that is drawn as a diagram. */
export function isMermaid(node: Nodes): node is Code & { lang: "mermaid" } {
  return node.type === "code" && node.lang?.toLowerCase() === "mermaid";
}

/**
 * A diagram's source without the author's `%%` comments. Directives such as `%%{init}%%` stay.
 * @param svg the drawing. If it shows `%%` in a label, only whole lines count as comments
 */
export function withoutComments(source: string, svg = ""): string {
  const directiveOrComment = /(%%\{[^]*?\}%%)|^[ \t]*%%(?!\{).*\n?|([ \t]*%%(?!\{).*)/gm;
  const keepsLineEnds = />[^<]*%%/.test(svg);
  return source.replace(directiveOrComment, keepsLineEnds ? "$1$2" : "$1").trimEnd();
}
