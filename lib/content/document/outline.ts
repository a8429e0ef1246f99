import { hash } from "node:crypto";
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { curlyQuotes } from "../schema/curly-quotes";
import { warningAt, type ContentIssue } from "../issues/issue";
import { isElement, lineOf, propertyOf } from "../mdx/elements";
import { idOfHeading, writtenId } from "../mdx/heading-ids";
import { mapHeadingLevels } from "../mdx/heading-levels";
import { headingText } from "../mdx/tree";
import type { OutlineHeading, Outline } from "../model/document";

/** The text before the first heading, and the translatable part of the front matter, are sections too. */
export const topSection = "top";
export const frontMatterSection = "front-matter";

/** The id of the page's quiz section. */
export const quizSection = "quiz";

export const reservedSections = [topSection, frontMatterSection, quizSection];

/**
 * Headings and sections of a document. A section runs from its heading to the next one of any level.
 * A heading without an id is left out.
 * @param body the text as written (with `{#id}`), front matter blanked
 * @param aliases further link targets, with the ids that they lead to
 */
export function outlineOf(
  tree: Root,
  body: string,
  file: string,
  aliases: ReadonlyMap<string, string> = new Map(),
): Outline {
  const issues: ContentIssue[] = [];
  const headings: OutlineHeading[] = [];
  const anchors = new Map(aliases);
  const seen = new Set(reservedSections);
  const levels = mapHeadingLevels(tree);

  // The contents list must not give away an answer that is folded.
  const inAnswers = new Set<Nodes>();
  visit(tree, (node) => {
    if (node.data?.isAnswer) visit(node, "heading", (heading) => void inAnswers.add(heading));
    const line = lineOf(node);
    const written = writtenId(node);
    const id = node.type === "heading" ? idOfHeading(node) : written;
    if (!id) return;
    anchors.set(id, id);
    if (node.type !== "heading" && !isElement(node, "Fold")) return;
    if (written && (seen.has(id) || id !== written))
      issues.push(warningAt("id-duplicate", file, line, `duplicate heading id "${written}"`));
    if (seen.has(id)) return;
    seen.add(id);
    if (inAnswers.has(node)) return;
    if (node.type === "heading") {
      const level = levels.get(node) ?? node.depth;
      const text = curlyQuotes(headingText(node));
      headings.push({ id, level, text, line, ...(!written && { isGenerated: true }) });
    } else {
      const text = curlyQuotes((propertyOf(node, "title") ?? "").replaceAll("`", ""));
      // The Markdown reader names the folds of other tools itself.
      const generated = node.data?.isConverted && { isGenerated: true as const };
      headings.push({ id, level: 3, text, line, isFold: true, ...generated });
    }
  });

  const lines = body.split("\n");
  const starts = [{ id: topSection, line: 1 }, ...headings.map(({ id, line }) => ({ id, line }))];
  const sections = starts.map((start, index) => {
    const end = starts[index + 1]?.line ?? lines.length + 1;
    return { ...start, hash: hashText(lines.slice(start.line - 1, end - 1).join("\n")) };
  });
  return { headings, sections, anchors, issues };
}

/** Ten hex digits of a text's digest; white space at line ends and between paragraphs does not count. */
export function hashText(text: string): string {
  const normal = text
    .replace(/[ \t]+$/gm, "")
    .replace(/\n{2,}/g, "\n\n")
    .trim();
  return hash("sha256", normal).slice(0, 10);
}
