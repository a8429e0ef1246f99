import type { Nodes } from "mdast";
import { toString } from "mdast-util-to-string";
import type { Markup } from "@/lib/contract/mission";
import { plainFormula } from "../formulas/plain-text";
import type { Formula } from "../formulas/syntax";
import type { Typesetting } from "../formulas/typeset";
import { isMermaid } from "../mermaid/block";
import type { TextBundle } from "@/lib/contract/text-bundle";
import { isHtmlName, isJsx, propertyOf, readProps, readQuotedText } from "../mdx/elements";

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
  return nodes.flatMap((node) => {
    const markup = convertNode(node, rules);
    if (!node.data?.isUnshown) return markup;
    return markup.map((part) => (typeof part === "string" ? part : { ...part, isUnshown: true }));
  });
}

function convertNode(node: Nodes, rules: MarkupRules): Markup {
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
    // Only comments and quoted texts are left once a text's code has run.
    case "mdxFlowExpression":
    case "mdxTextExpression":
      return readQuotedText(node);
    default:
      return rules.other(node, children);
  }
}

/** The markup of an HTML element or an island. It is undefined for any other node. */
export function toElementMarkup(
  node: Nodes,
  children: Markup,
  bundle: TextBundle | undefined,
): Markup | undefined {
  if (!isJsx(node)) return undefined;
  if (node.name === null) return children;
  const tag = node.type === "mdxJsxFlowElement" ? "p" : "em";
  if (isHtmlName(node.name))
    return [{ tag, element: { name: node.name, props: readProps(node) }, children }];
  if (!node.data?.isIsland || !bundle?.script) return undefined;
  const path = propertyOf(node, "path")!;
  return [{ tag, island: { script: bundle.script.url, path, props: node.data.props }, children }];
}

/** Adds a text's layout and style sheet to its markup. */
export function addBundle(markup: Markup, { script, layout, styles }: TextBundle = {}): Markup {
  const island = script && layout && { script: script.url, path: layout.path };
  const body: Markup = island ? [{ tag: "p", island, children: markup }] : markup;
  return styles && markup.length > 0 ? [...body, { tag: "em", styles, children: [] }] : body;
}

function formulaMarkup({ value }: Formula, typeset: Typesetting | undefined): Markup {
  if (typeset?.problem !== undefined) return [{ tag: "code", children: [value] }];
  const children = [plainFormula(value)];
  if (!typeset) return [{ tag: "code", children }];
  return typeset.output ? [{ tag: "code", formula: typeset.output, children }] : [];
}
