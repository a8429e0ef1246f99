/** Takes an element out of a text, and keeps what readers may see of it. */
import { meaningOf } from "@/lib/content/markdown/containers";
import type { JsxElement } from "@/lib/content/mdx/elements";
import { imageFile } from "@/lib/content/mdx/image";
import { literalProperty } from "@/lib/content/mdx/literals";
import { lineBreakAt, createRemoval, spanOf, type Edit } from "./edits";

/** A component with such a word in its name probably shows its text only on request. */
const hidingWord =
  /answer|solution|spoil|reveal|hint|quiz|question|instructor|teacher|private|secret|hidden/i;

/** Whether an element's text is left out with it, because the name says that it is private. */
export function isPrivate({ name }: JsxElement): boolean {
  return meaningOf([name?.split(".").at(-1) ?? ""]) === "private";
}

/** Components with such a name only style or arrange their text. */
const stylingName =
  /^(?:highlight|mark|colou?r|badge|tag|label|kbd|key|button|link|tooltip|term|figure|caption|box|panel|row|col|flex|section|blockquote|(?:card|link)(?:grid|card|button)|filetree|terminal|browser(?:window|only)|code(?:block)?)$/i;

/** Whether a component may have kept its text from readers, which unwrapping would then show. */
export function mayHideText({ name, children }: JsxElement): boolean {
  const last = name?.split(".").at(-1) ?? "";
  return children.length > 0 && meaningOf([last]) === undefined && !stylingName.test(last);
}

export function unwrap(source: string, node: JsxElement): Edit[] {
  const { start, end } = spanOf(node);
  const name = node.name?.split(".").at(-1) ?? "";
  if (isPrivate(node)) return [createRemoval(source, { start, end })];
  const title = textOf(node, "title", "label", "summary", "caption", "text");
  const label = labelOf(node, title);
  const [first] = node.children;
  if (!first) return [label ? { start, end, text: label } : createRemoval(source, { start, end })];

  const afterAttributes = spanOf(node.attributes.at(-1) ?? {}).end || start;
  const opening = { start, end: source.indexOf(">", afterAttributes) + 1 };
  const closing = { start: source.lastIndexOf("<", end - 1), end };
  const isBlock = node.type === "mdxJsxFlowElement";
  const lineBreak = isBlock ? lineBreakAt(source, start) : "";
  const replaceTags = (before: string, after: string): Edit[] => [
    before ? { ...opening, text: before } : createRemoval(source, opening),
    after ? { ...closing, text: after } : createRemoval(source, closing),
  ];
  if (meaningOf([name]) === "fold" || hidingWord.test(name)) {
    const summary = `<summary>${escapeText(title ?? name)}</summary>`;
    return replaceTags(`<details>${lineBreak}${summary}${lineBreak}`, "</details>");
  }
  const heading = label && `${label}${isBlock ? lineBreak : " "}`;
  // Without any tags, indented text would become a part of a list above it.
  const isIndented = isBlock && first.position?.start.column !== node.position?.start.column;
  return isIndented
    ? replaceTags(`<>${heading && lineBreak}${heading}`, "</>")
    : replaceTags(heading, "");
}

function textOf(node: JsxElement, ...names: readonly string[]): string | undefined {
  const values = names.map((name) => literalProperty(node, name));
  return values.find((value): value is string => typeof value === "string" && value.trim() !== "");
}

/** The image, link or title that the element's properties state, as Markdown. */
function labelOf(node: JsxElement, title: string | undefined): string {
  const image = textOf(node, "src");
  const link = textOf(node, "href", "to");
  const destination = (url: string) => `<${url.replace(/[<>\n]/g, encodeURIComponent)}>`;
  if (image && imageFile.test(image))
    return `![${escapeText(textOf(node, "alt") ?? title ?? "")}](${destination(image)})`;
  if (link) return `[${escapeText(title ?? link)}](${destination(link)})`;
  return title ? `**${escapeText(title)}**` : "";
}

function escapeText(text: string): string {
  return text
    .trim()
    .replace(/\s+/g, " ")
    .replace(/[\\`*_{}<[\]|$]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
