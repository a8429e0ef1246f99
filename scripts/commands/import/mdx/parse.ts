/** Parses the MDX of other tools, which accept some text that MDX itself does not. */
import type { Root } from "mdast";
import type { ContentIssue } from "@/lib/content/issues/issue";
import { parseForgivingly } from "@/lib/content/mdx/syntax";
import { parseMdx } from "@/lib/content/mdx/tree";
import { replaceComments, replaceDirectives } from "../text/template";

/**
 * The nodes' offsets are those of `body`.
 * @throws the parser's message
 */
export function parseNote(body: string): Root {
  // The lesson's reader knows `## Title {#id}` and `:::tip{title="Title"}`, which are no expressions.
  const masked = body.replace(
    /^(#{1,6}\s.*)\{(#[^}\n]*)\}(?=[ \t]*$)|^([ \t>]*:{3,}[a-z].*)\{(\w+="[^}\n]*)\}(?=[ \t]*$)/gm,
    "$1$3($2$4)",
  );
  return parseMdx(masked);
}

/** Docusaurus hides MDX from other tools in a code block. */
export const unfence = (text: string): string =>
  text.replace(/^(`{3,})mdx-code-block\n([^]*?)\n\1$/gm, "$2");

/** An escape of one of these would show a comment, code or a component's hidden text as prose. */
const mustNotEscape =
  /\\(?:\{\s*\/\*|<!--|<\/[A-Z]|<[A-Z][\w.]*(?:\s+\w+=|>[ \t]*$)|import\s.*["']|export\s)/gm;

/** Returns valid MDX that shows the same, or the errors that prevent that. */
export function repairMdx(
  file: string,
  written: string,
): { body: string } | { issues: readonly ContentIssue[] } {
  let text = replaceComments(unfence(written), (comment) => {
    if (!comment.startsWith("<!--")) return comment;
    return `{/*${comment.slice(4, -3).replaceAll("*/", "* /")}*/}`;
  });
  const parse = (source: string) => parseForgivingly(file, source, parseNote);
  if (parse(text).issues.length === 0) return { body: text };

  // MDX needs `<br />` for `<br>`, and likewise for the other void elements.
  text = replaceInProse(text, /<(?:br|hr|wbr|img|input|source)\b[^<>]*(?<!\/)>/g, (tag) =>
    tag.replace(/\s*>$/, " />"),
  );
  // MDX has no autolinks such as `<https://…>`.
  text = replaceInProse(text, /(?<!\]\()<https?:\/\/[^\s<>]+>/g, (link) => {
    const url = link.slice(1, -1);
    return `[${url}](${url})`;
  });
  // A class or id after a directive, as in `:::tip{.wide}`, is dropped.
  text = replaceInProse(text, /(?<=^[ \t>]*:{3,}[a-z].*)\{[.#].*\}$/gm, () => "");
  const { body, tree, issues } = parse(text);
  const countEscapes = (source: string) => source.match(mustNotEscape)?.length ?? 0;
  if (tree && countEscapes(body) === countEscapes(text)) return { body };
  return { issues };
}

function replaceInProse(text: string, pattern: RegExp, replace: (found: string) => string): string {
  return replaceDirectives(text, pattern, ({ written, isInCode }) =>
    isInCode ? undefined : replace(written),
  );
}
