import type { Nodes } from "mdast";
import { toString } from "mdast-util-to-string";
import type { Markup } from "@/lib/contract/mission";
import { plainFormula } from "../formulas/plain-text";
import type { Formula } from "../formulas/syntax";
import type { Typesetting } from "../formulas/typeset";
import { isMermaid } from "../mermaid/block";

export interface MarkupRules {
  /** A link for which this is false becomes plain text. */
  readonly keepsLink: (url: string) => boolean;
  /** A formula for which this returns nothing is written as plain text. */
  readonly typeset?: (node: Formula) => Typesetting | undefined;
  /** Returns the replacement for a node that markup cannot express, such as a component or a table. */
  readonly other: (node: Nodes, children: Markup) => Markup;
}

const tags = { paragraph: "p", emphasis: "em", strong: "strong", listItem: "li" } as const;

/** Turns Markdown into plain data that a browser can show. */
export function toMarkup(nodes: readonly Nodes[], rules: MarkupRules): Markup {
  return nodes.flatMap((node): Markup => {
    const children = "children" in node ? toMarkup(node.children, rules) : [toString(node)];
    switch (node.type) {
      case "text":
        return children;
      case "paragraph":
      case "emphasis":
      case "strong":
      case "listItem":
        return [{ tag: tags[node.type], children }];
      case "inlineCode":
        return [{ tag: "code", children }];
      case "code":
        return isMermaid(node) ? rules.other(node, children) : [{ tag: "pre", children }];
      case "math":
        return [{ tag: "p", children: formulaMarkup(node, rules.typeset?.(node)) }];
      case "inlineMath":
        return formulaMarkup(node, rules.typeset?.(node));
      case "list":
        return [{ tag: node.ordered ? "ol" : "ul", children }];
      case "link":
        return rules.keepsLink(node.url) ? [{ tag: "a", href: node.url, children }] : children;
      // These are comments. The text's check reports other expressions.
      case "mdxFlowExpression":
      case "mdxTextExpression":
        return [];
      default:
        return rules.other(node, children);
    }
  });
}

function formulaMarkup({ value }: Formula, typeset: Typesetting | undefined): Markup {
  if (typeset?.problem !== undefined) return [{ tag: "code", children: [value] }];
  const children = [plainFormula(value)];
  if (!typeset) return [{ tag: "code", children }];
  return typeset.output ? [{ tag: "code", formula: typeset.output, children }] : [];
}
