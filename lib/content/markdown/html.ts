/**
 * Turns HTML tags, and the Markdown between them, into nodes. parse5 repairs unclosed and misnested
 * tags as a browser does. Only the attributes that are named here are kept.
 */
import { parseFragment, type DefaultTreeAdapterTypes as Dom } from "parse5";
import { hidesContent, meaningOf, warnIfHidingName } from "./containers";
import type { Builder } from "./rules";
import { blockTags, isBlock } from "./layout";
import { imageOf, linkOf } from "./links";
import {
  anchor,
  element,
  gap,
  idComment,
  inline,
  isBlank,
  text,
  withChildren,
  type Item,
  type Placed,
} from "./nodes";

type Attributes = Readonly<Record<string, string | undefined>>;

const markdownTypes: Attributes = {
  b: "strong",
  strong: "strong",
  i: "emphasis",
  em: "emphasis",
  s: "delete",
  del: "delete",
  strike: "delete",
  blockquote: "blockquote",
  li: "listItem",
};
const keptInline = /^(?:abbr|cite|dfn|ins|kbd|mark|q|rp|rt|ruby|small|sub|sup|u|var)$/;
const keptBlock = /^(?:table|caption|thead|tbody|tfoot|tr|th|td|dl|dt|dd)$/;

/** Replaces the `html` nodes among some siblings. Each of them is one tag that tags.ts accepted. */
export function readHtml(items: Item[], builder: Builder): Item[] {
  if (!items.some(({ type }) => type === "html")) return items;
  // An empty element stands in for each Markdown node.
  const html = items.map((item, index) =>
    item.type === "html"
      ? item.value.replace(/^<\w+/, `$& data-tag="${index}" `)
      : `<${isBlock(item) ? "hr" : "img"} data-node="${index}">`,
  );
  const convert = (node: Dom.ChildNode, parent: Placed): Item[] => {
    if (!("tagName" in node)) return [];
    const attributes: Attributes = Object.fromEntries(
      node.attrs.map(({ name, value }) => [name, value]),
    );
    const tag = items[Number(attributes["data-tag"])];
    const markdown = tag ? undefined : items[Number(attributes["data-node"])];
    if (markdown) return [markdown];
    const at = { position: (tag ?? parent).position };
    const children = node.childNodes.flatMap((child) => convert(child, at));
    const value = tag?.type === "html" ? tag.value : `<${node.tagName}>`;
    const names = hidingStyles(attributes) ?? hidingClasses(attributes, { ...at, value }, builder);
    if (!names) return toNodes(node.tagName, attributes, children, at, builder);
    const content = node.tagName === "img" ? toNodes("img", attributes, [], at, builder) : children;
    const hidden = builder.build({ ...at, value, names }, content);
    return /^(?:t[dh]|li)$/.test(node.tagName)
      ? toNodes(node.tagName, attributes, hidden, at, builder)
      : hidden;
  };
  return parseFragment(html.join("")).childNodes.flatMap((node) => convert(node, items[0] ?? {}));
}

/** An element's classes, if a site's theme would hide it for one of them. */
function hidingClasses(
  { class: classes = "" }: Attributes,
  tag: Placed & { value: string },
  { reading }: Builder,
): string[] | undefined {
  const names = classes.split(/\s+/);
  if (hidesContent(meaningOf(names)))
    return reading.applies("classes", tag, tag.value, true) ? names : undefined;
  warnIfHidingName({ ...tag, names }, reading);
  return undefined;
}

/** The name, as containers.ts knows it, of the way in which a browser hides an element's content. */
export function hidingStyles({ hidden, style = "", color = "" }: Attributes): string[] | undefined {
  const isInvisible = /display\s*:\s*none|visibility\s*:\s*hidden|opacity\s*:\s*0(?![.\d])/i.test(
    style,
  );
  if (hidden !== undefined || isInvisible) return ["hidden"];
  // White text is an answer that readers reveal by selecting it.
  const isWhite = /(?:^|[;\s])color\s*:\s*(?:white|transparent|#f{3}(?:f{3})?)\b/i.test(
    `color:${color};${style}`,
  );
  return isWhite && !style.includes("background") ? ["spoiler"] : undefined;
}

function toNodes(
  name: string,
  attributes: Attributes,
  children: Item[],
  at: Placed,
  { reading }: Builder,
): Item[] {
  const id = attributes.id ?? (name === "a" ? attributes.name : undefined);
  if (/^h[1-6]$/.test(name)) {
    const heading = { type: "heading", depth: Number(name[1]), ...at };
    return [withChildren(heading, id ? [...children, idComment(id, at)] : children)];
  }
  if (keptBlock.test(name)) {
    const span = (value = ""): string | undefined => /^\d+$/.exec(value)?.[0];
    const align = /^(?:left|center|right)$/.exec(attributes.align ?? "")?.[0];
    const cell = { colSpan: span(attributes.colspan), rowSpan: span(attributes.rowspan), align };
    return [element(name, { id, ...(/^t[dh]$/.test(name) && cell) }, children, at)];
  }

  const target = id ? [anchor(id, at)] : [];
  const type = markdownTypes[name];
  if (type) return [withChildren({ type, ...at }, [...target, ...children])];
  if (keptInline.test(name)) return [...target, inline(name, children, at, attributes.title)];

  switch (name) {
    case "a":
      return [
        ...target,
        ...(attributes.href ? [linkOf(attributes.href.trim(), children, at, reading)] : children),
      ];
    case "img": {
      const width =
        attributes.width ?? /(?:^|[;\s])width\s*:\s*(\d+)px/.exec(attributes.style ?? "")?.[1];
      return [
        ...target,
        imageOf({ ...attributes, url: attributes.src?.trim(), width }, at, reading),
      ];
    }
    case "br":
      return [{ type: "break", ...at }];
    case "hr":
      return [{ type: "thematicBreak", ...at }];
    case "code":
    case "tt":
    case "samp":
      return children.every((child) => child.type === "text")
        ? [{ type: "inlineCode", value: children.map(({ value }) => value).join(""), ...at }]
        : [inline("code", children, at)];
    case "ul":
    case "ol": {
      const list = {
        type: "list",
        ordered: name === "ol",
        start: Number(attributes.start) || null,
        spread: false,
        ...at,
      };
      return [...target, withChildren(list, listItems(children, at))];
    }
    case "input":
      if (attributes.type === "checkbox")
        return [text(attributes.checked === undefined ? "☐" : "☑", at)];
      reading.warn(at, "<input> is not supported, and is left out");
      return [];
    case "colgroup":
    case "col":
      return [];
    default:
      return blockTags.has(name) ? [gap, ...target, ...children, gap] : [...target, ...children];
  }
}

/** Moves what stands between the items of a list into the item before it. */
function listItems(children: readonly Item[], at: Placed): Item[] {
  const items: { children: Item[] }[] = [];
  for (const child of children) {
    if (child.type === "listItem") items.push(child);
    else if (items.length > 0) items.at(-1)?.children.push(child);
    else if (!isBlank(child)) items.push({ ...at, children: [child] });
  }
  return items.map((item) =>
    withChildren({ ...item, type: "listItem", spread: false }, item.children),
  );
}

/** Reads a whole `<pre>` element as a code block. */
export function preformatted({ value, position }: Placed & { value: string }): Item {
  const textOf = (node: Dom.ChildNode): string => {
    if (!("tagName" in node)) return "value" in node ? node.value : "";
    return node.tagName === "br" ? "\n" : node.childNodes.map(textOf).join("");
  };
  // In `#include <stdio.h>`, the brackets are text.
  const html = value.replace(
    /<(?!!--|\/?(?:pre|code|span|font|br|[abiu]|em|strong|su[bp])[\s/>])/gi,
    "&lt;",
  );
  const code = parseFragment(html).childNodes.map(textOf).join("");
  const lang = /(?:language-|lang=["']?)([\w+#-]+)/.exec(
    /^(?:<[^<>]*>\s*){1,2}/.exec(value)?.[0] ?? "",
  )?.[1];
  return { type: "code", lang: lang ?? "text", value: code.replace(/^\n/, "").trimEnd(), position };
}
