/** Makes the HTML elements of an MDX text follow the rules of its Markdown. */
import type { Code, Nodes, Parents, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { blockTags } from "../markdown/layout";
import {
  isElement,
  isHtmlName,
  isJsx,
  placeOf,
  propertyOf,
  readProps,
  separateChildren,
  type JsxElement,
} from "../mdx/elements";

/** The elements that cannot contain a paragraph. */
const phrasingParent = /^(?:p|span|summary|h[1-6]|button|label|a|b|i|em|strong|small|text|option)$/;
const tableParts = ["caption", "colgroup", "thead", "tbody", "tfoot", "tr", "th", "td"];

/** Whether the node is an HTML element, other than the few inline ones that are used as they are. */
export function needsAdapting(node: Nodes): boolean {
  if (!isJsx(node) || node.name === null) return false;
  return isHtmlName(node.name) && !/^(?:kbd|sup|sub|br|abbr|ruby|rt)$/.test(node.name);
}

/** Changes the tree, and returns what its author should know. */
export function adaptHtml(tree: Root, textFile: string): ContentIssue[] {
  const issues: ContentIssue[] = [];
  function adapt(node: Nodes): Nodes[] {
    if ("children" in node) node.children = node.children.flatMap(adapt) as never;
    if (node.type === "paragraph") return splitAtBlocks(node);
    if (!isJsx(node) || !needsAdapting(node)) return [node];
    const { file, line } = placeOf(node, textFile);
    if (propertyOf(node, "style") !== undefined) {
      const message = `<${node.name}>: in MDX, a style is an object. Write style={{ color: "red" }}`;
      issues.push(errorAt("component-props", file, line, message));
    }
    repairNesting(node);
    const warn = (message: string) =>
      void issues.push(warningAt("markup-unsupported", file, line, message));
    return replaceElement(node, warn);
  }
  adapt(tree);
  return issues;
}

/** Images, links and players become Markdown's nodes, so that they are checked and published. */
function replaceElement(node: JsxElement, warn: (message: string) => void): Nodes[] {
  const { name, position } = node;
  const children: Nodes[] = node.children;
  const origin = node.data?.origin;
  const { src, href, alt, title, ...props } = readProps(node);
  if (typeof props.style === "object") props.style = addUnits(props.style ?? {});
  if (name === "img" && typeof src === "string") {
    const { width, height, srcSet: _, ...others } = props;
    const data = { origin, hProperties: { width, height }, props: others };
    return [{ type: "image", url: src, alt, title, position, data } as Nodes];
  }
  if (name === "a" && typeof href === "string") {
    const data = { origin, hProperties: props, isUnshown: node.data?.isUnshown };
    return [{ type: "link", url: href, title, children, position, data } as Nodes];
  }
  if (name === "pre") return [toListing(node) ?? node];
  if (name === "script" || name === "link") {
    warn(`<${name}> is left out. Import the code or the style sheet instead`);
    return [];
  }
  // As in a .md file, search must not show what may be a folded answer.
  if (name === "details" && !props.open) node.data = { ...node.data, isAnswer: true };
  if (!/^(?:iframe|video|audio|embed|object)$/.test(name ?? "")) return [node];

  const source = separateChildren(node, "source").find((child) => isElement(child, "source"));
  const url = src ?? props.data ?? (source && propertyOf(source, "src"));
  if (typeof url !== "string") return [node];
  const isRemote = /^(?:https?:)?\/\//i.test(url);
  if (isRemote)
    warn(`pages load nothing from other servers, so readers get a link in place of this <${name}>`);
  const label = isRemote ? [{ type: "text", value: title || url }] : [];
  const data = { origin, isEmbed: !isRemote };
  const link = { type: "link", url, children: label, position, data };
  const paragraph = { type: "paragraph", children: [link], position, data: { origin } };
  return [(node.type === "mdxJsxFlowElement" ? paragraph : link) as Nodes];
}

/** `<pre><code className="language-go">` is a code block whose text an expression can give. */
function toListing(pre: JsxElement): Code | undefined {
  const [code, ...others] = separateChildren(pre, "code").filter((child) => !isBlank(child));
  if (!code || others.length > 0 || !isElement(code, "code")) return undefined;
  const lang = /\blanguage-(\S+)/.exec(propertyOf(code, "className") ?? "")?.[1];
  if (!lang || !code.children.every(({ data }) => data?.isVerbatim)) return undefined;
  const title = propertyOf(pre, "title");
  const meta = title ? `title="${title}"` : null;
  const data = { origin: pre.data?.origin, isUnshown: pre.data?.isUnshown };
  return {
    type: "code",
    lang,
    meta,
    value: toString(code).trimEnd(),
    position: pre.position,
    data,
  };
}

/** React reads most numbers in a style as pixels, but a Markdown node's style has only strings. */
function addUnits(style: object): object {
  const unitless =
    /^(?:--|flex(?!Basis)|grid|order|opacity|zIndex|zoom|scale|aspect|fontWeight|lineH)/;
  const entries = Object.entries(style).map(([name, value]) => {
    const isLength = typeof value === "number" && !unitless.test(name);
    return [name, isLength ? `${value}px` : value];
  });
  return Object.fromEntries(entries) as object;
}

/** A browser repairs invalid nesting while it parses, and React would then render the page again. */
function repairNesting(element: JsxElement): void {
  let children: Nodes[] = element.children;
  if (phrasingParent.test(element.name ?? "")) {
    children = children.flatMap((child, index): Nodes[] => {
      if (child.type !== "paragraph") return [child];
      return index === 0 ? child.children : [{ type: "break" }, ...child.children];
    });
  }
  if (children.some((child) => isElement(child, ...tableParts)))
    children = children.filter((child) => !isBlank(child));
  const rows = children.filter((child) => isElement(child, "tr"));
  if (element.name === "table" && rows.length > 0) {
    const body = { type: element.type, name: "tbody", attributes: [], children: rows } as Nodes;
    children = [...children.filter((child) => !isElement(child, "tr")), body];
  }
  element.children = children as never;
}

/** Ends a paragraph at each block element, such as a `<summary>` with text on the next line. */
function splitAtBlocks(paragraph: Parents): Nodes[] {
  const isBlock = (node: Nodes): boolean =>
    isJsx(node)
      ? blockTags.has(node.name ?? "") || node.data?.isAnswer === true
      : node.type === "code";
  if (!paragraph.children.some(isBlock)) return [paragraph];
  const blocks: Nodes[] = [];
  let run: Nodes[] | undefined;
  for (const child of paragraph.children) {
    if (isBlock(child)) {
      blocks.push(child);
      run = undefined;
    } else if (run) run.push(child);
    else if (!isBlank(child)) {
      run = [child];
      blocks.push({ ...paragraph, children: run } as Nodes);
    }
  }
  return blocks;
}

const isBlank = (node: Nodes): boolean => node.type === "text" && node.value.trim() === "";
