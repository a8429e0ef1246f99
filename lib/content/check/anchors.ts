import type { Link, Root } from "mdast";
import { memoizePerObject } from "../files/reuse";
import { unescape } from "node:querystring";
import { visit } from "unist-util-visit";
import { builtInLessons } from "../schema/built-in";
import { placeOf } from "../mdx/elements";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { findAnchor } from "./link";
import type { LessonFolder } from "../model/lesson-folder";
import { glossaryFile, type Glossary } from "../schema/glossary";
import { quizSection, topSection } from "../document/outline";

const linksIn = memoizePerObject((tree: Root): Link[] => {
  const links: Link[] = [];
  visit(tree, "link", (node) => void links.push(node));
  return links;
});

/** Links into other lessons must find their heading. Needs all lessons, so it runs when all are read. */
export function checkAnchors(lessons: ReadonlyMap<string, LessonFolder>): ContentIssue[] {
  const issues: ContentIssue[] = [];
  for (const folder of lessons.values()) {
    for (const document of new Set(Object.values(folder.documents))) {
      const links = new Map(Object.entries(folder.links[document.locale] ?? {}));
      for (const node of linksIn(document.tree)) {
        const url = links.get(node.url) ?? node.url;
        const [, id = "", heading] = /^lesson:([^#]+)#(.+)$/.exec(url) ?? [];
        const lesson = lessons.get(id);
        // A lesson that is only planned, or that cannot be read, has no headings to compare with.
        const target = lesson?.documents[document.locale];
        if (!target || heading === undefined || (heading === quizSection && lesson.quiz)) continue;
        const anchor = findAnchor(target.outline, heading);
        // The link keeps its fragment, and a browser shows the top of the page for an unknown one.
        if (anchor === topSection || anchor === unescape(heading)) continue;
        // Translations need not have the same headings.
        const isInOtherLanguage = Object.values(lesson.documents).some(({ outline }) =>
          outline.headings.some((each) => each.id === unescape(heading)),
        );
        // Only a link that its author wrote as `lesson:`, and that fits no heading at all, is an error.
        const isMistake =
          url === node.url && heading !== quizSection && !anchor && !isInOtherLanguage;
        const message = `lesson "${id}" has no heading "${unescape(heading)}"${anchor ? `. Write #${anchor}` : ""}`;
        const report = isMistake ? errorAt : warningAt;
        const { file, line } = placeOf(node, document.file);
        issues.push(report("reference-unknown", file, line, message));
      }
    }
  }
  return issues;
}

/** The `explainedIn` of each glossary term must name a written lesson and one of its headings, or a built-in lesson or a draft that was left out. */
export function checkExplanations(
  { terms }: Glossary,
  lines: readonly number[],
  lessons: ReadonlyMap<string, LessonFolder>,
  drafts: readonly string[] = [],
): ContentIssue[] {
  return terms.flatMap(({ explainedIn }, index) => {
    if (explainedIn === undefined) return [];
    const [id = "", heading] = explainedIn.split("#");
    const folder = lessons.get(id);
    if (!folder && (builtInLessons.has(id) || drafts.includes(id))) return [];
    const documents = Object.values(folder?.documents ?? {});
    // Translations need not have the same headings.
    const hasHeading =
      documents.length === 0 ||
      documents.some(({ outline }) => outline.headings.some((known) => known.id === heading));
    if (folder && (heading === undefined || hasHeading)) return [];
    const missing = folder
      ? `lesson "${id}" has no heading "${heading}"`
      : `there is no lesson "${id}"`;
    return [
      errorAt("reference-unknown", glossaryFile, lines[index] ?? 1, `explainedIn: ${missing}`),
    ];
  });
}
