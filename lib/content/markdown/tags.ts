/** Decides what a `<tag>` is: one of our components, another tool's, HTML, or plain text. */
import { createProcessor } from "@mdx-js/mdx";
import type { Root } from "mdast";
import { errorAt } from "../issues/issue";
import type { JsxElement } from "../mdx/elements";
import { toSyntaxIssue, describeUnclosedTag } from "../mdx/syntax";
import { componentDocs } from "../schema/components";
import { argumentsOf, hidesContent, meaningOf, withOptions } from "./containers";
import type { Builder } from "./rules";
import { preformatted } from "./html";
import { blockTags } from "./layout";
import { embedOf, isRelative } from "./links";
import { inline, isBlank, text, withChildren, type Item, type Mark, type Placed } from "./nodes";
import { lineOf, quoted, type Reading } from "./reading";
import { reportUnshownArguments } from "./unshown-text";

const names = (list: string): string[] => list.split(" ");

const inlineTags = new Set(
  names(
    "a abbr b bdo big br cite code del dfn em font i img input ins kbd label mark nobr picture q rp rt ruby s " +
      "samp small source span strike strong sub sup time tt u var wbr",
  ),
);
/** The elements whose content is not Markdown. All but `pre` are left out. */
export const rawTags = names(
  "pre script style iframe video audio object svg canvas textarea noscript template form",
);
const droppedTags = new Set([...rawTags, ...names("embed link meta base track param")]);
/** The tags that are HTML even without attributes and without a closing tag. */
const standalone =
  /^(?:br|hr|wbr|p|li|tr|td|th|dt|dd|details|summary|center|b|u|em|strong|su[bp]|kbd)$/;

/** Matches the middle of `a<b and c>d`. */
const comparison = /^<[a-z]\s+(?!hidden|markdown|download)\w+(?:\s+\w[^"']*|\s*)>$/i;

const isComponent = (name: string): boolean => Object.hasOwn(componentDocs, name);
const isHtml = (name: string): boolean => blockTags.has(name) || inlineTags.has(name);

export function isKnownName(name: string): boolean {
  return isComponent(name) || meaningOf([name]) !== undefined;
}

export function tagName(written: string): string {
  return /^<\/?([\w.-]+)/.exec(written)?.[1] ?? "";
}

/** Returns the tag as an `html` node if it is HTML that we show. */
export function readTag(tag: Placed & { value: string }, builder: Builder): Item[] {
  const { reading } = builder;
  const { value, position } = tag;
  const name = tagName(value);
  const lower = name.toLowerCase();
  const isEnd = value.startsWith("</");
  const isEmpty = value.endsWith("/>");
  const isClosed = reading.closes(name);
  // `List<Process>` and `<pod-name>` have none of the signs of a real tag.
  const isTag = isClosed || isEmpty || value.includes("=");
  const closing = (key: string): Item[] => [{ type: "closing", key, value, position }];

  if (isComponent(name) && (isTag || reading.lineText(lineOf(tag)).trim() === value))
    return isEnd ? closing(`<${name}`) : readComponent(tag, name, reading);

  if (
    comparison.test(value) ||
    (lower === "summary" && !isTag && !/<details/i.test(reading.source))
  )
    return [text(value, tag)];
  const isWrittenLikeHtml = name === lower || /^(?:br|hr)$/.test(lower);
  if (!isTag && !(isWrittenLikeHtml && standalone.test(lower) && !/\s\w/.test(value)))
    return [text(value, tag)];
  if (droppedTags.has(lower)) return isEnd ? [] : dropElement(tag, lower, reading);

  // Another tool's element has capitals or is not HTML, and has a closing tag.
  const isForeign = (name !== lower || !isHtml(lower)) && !isEmpty && isClosed;
  const hasComponents = reading.has("theme-components");
  const meaning = hasComponents ? meaningOf([name]) : undefined;

  if (
    /^(?:details|summary)$/.test(lower) ||
    (isForeign &&
      (name === lower ? hidesContent(meaning) : meaning && lower !== "div" && lower !== "center"))
  ) {
    if (isEnd) return closing(`</${lower}`);
    const { named, words } = argumentsOf(value.slice(name.length + 1, -1));
    if (words.includes("open")) named.set("open", "");
    if (!named.has("label") && named.has("value")) named.set("label", named.get("value") ?? "");
    const container = withOptions({ value, position, names: [lower] }, named);
    if (meaning !== "private") reportUnshownArguments({ named, strings: [] }, [], tag, reading);
    return [builder.open(`</${lower}`, `</${name}>`, container, name !== lower)];
  }

  if (isHtml(lower)) {
    if (!isTag && /^(?:b|u|em|strong|su[bp]|kbd)$/.test(lower)) {
      reading.warn(
        tag,
        `<${name}> is not closed. Add </${name}>, or write \\<${name}> if it is text`,
      );
    }
    return [{ type: "html", value, position }];
  }

  if (!isEnd && hidesContent(meaning)) {
    const message = `<${name}> hides text, but has no closing tag. Put that text between <details> and </details>`;
    if (isEmpty) reading.reportUnclearEnd(tag, message);
    else reading.refuse(tag, message);
    return [];
  }
  if (!isEnd && isForeign && hidesContent(meaningOf([name]))) {
    reading.applies("theme-components", tag, value, true);
    return [text(value, tag)];
  }
  // A site's own component is never text.
  if (hasComponents && name !== lower && (isClosed || isEmpty)) {
    const badge = name === "Badge" ? argumentsOf(value).named.get("text") : undefined;
    if (badge) return [inline("small", [text(badge, tag)], tag)];
    if (!isEnd)
      reading.warn(tag, `<${name}> is not supported, so only the text inside it is shown`);
    return [];
  }

  if (!isEnd && (isClosed || isEmpty)) {
    const message = `<${name}> is not a supported element or component, and is shown as text. If it is text, wrap it in backticks`;
    reading.warn(tag, message);
  }
  return [text(value, tag)];
}

export function rawElement(mark: Mark, { reading }: Builder): Item[] {
  const name = mark.groups.element ?? "";
  return name === "pre" ? [preformatted(mark)] : dropElement(mark, name, reading);
}

function dropElement(tag: Placed & { value: string }, name: string, reading: Reading): Item[] {
  const isMedia = /^(?:iframe|video|audio|embed)$/.test(name);
  const found = isMedia ? /\ssrc=(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/.exec(tag.value) : null;
  const source = found?.slice(1).join("").replaceAll("&amp;", "&") ?? "";
  if (isRelative(source)) return [embedOf(source, tag, reading)];
  const url = /^(?:https?:)?\/\/\S+/.exec(source)?.[0].replace(/^\/\//, "https://");
  reading.warn(
    tag,
    `<${name}> is not supported, and is ${url ? "replaced by a link" : "left out"}`,
  );
  return url ? [{ type: "link", url, children: [text(url)], position: tag.position }] : [];
}

const mdx = createProcessor();

/** These components can be part of a paragraph. */
const inlineComponents = /^(?:Term|Choice|Reply|Mistake|Break)$/;

/** MDX itself parses the tag, so that properties are the same in both formats. */
function readComponent(tag: Placed & { value: string }, name: string, reading: Reading): Item[] {
  const report = (message: string): void => {
    reading.issues.push(errorAt("mdx-syntax", reading.file, lineOf(tag), message));
  };
  const written = tag.value.replace(/\/?>$/, "/>").replaceAll("\n", "\n ");
  let attributes: JsxElement["attributes"] = [];
  try {
    ({ attributes } = (mdx.parse(written) as Root).children[0] as JsxElement);
  } catch (error) {
    report(toSyntaxIssue(reading.file, written, error).message);
  }
  const lastLine = reading.lineText(tag.position?.end.line ?? 1).trimEnd();
  const endsLine = lastLine.endsWith(tag.value.split("\n").at(-1) ?? "");
  const build = (children: Item[], end: Placed | undefined): Item[] => {
    if (!end) report(describeUnclosedTag(name));
    const isInline = inlineComponents.test(name) && !endsLine;
    const type = isInline ? "mdxJsxTextElement" : "mdxJsxFlowElement";
    const position = tag.position && { ...tag.position, end: (end?.position ?? tag.position).end };
    const content = children.every(isBlank) ? [] : children;
    return [withChildren({ type, name, attributes, position }, content)];
  };
  if (tag.value.endsWith("/>")) return build([], tag);
  return [
    {
      type: "opening",
      key: `<${name}`,
      value: tag.value,
      position: tag.position,
      mayIndent: true,
      build,
    },
  ];
}

/** Reports a closing tag or fence that closes nothing, and returns what is shown in its place. */
export function strayClosing(
  closing: Placed & { key: string; value: string },
  reading: Reading,
): Item[] {
  const message = `${quoted(closing.value)} has no matching opening`;
  if (/^<[A-Z]/.test(closing.key))
    reading.issues.push(errorAt("mdx-syntax", reading.file, lineOf(closing), `${message} tag`));
  else reading.warn(closing, message);
  return closing.key.startsWith("<") ? [] : [text(closing.value, closing)];
}
