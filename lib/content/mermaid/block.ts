import type { Code, Nodes } from "mdast";

/** Whether a node is a code block that is drawn as a diagram. */
export function isMermaid(node: Nodes): node is Code & { lang: "mermaid" } {
  return node.type === "code" && node.lang?.toLowerCase() === "mermaid";
}
