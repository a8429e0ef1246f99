import type { Link, Root } from "mdast";
import { visit } from "unist-util-visit";
import { builtInLessons } from "../built-in";
import { oncePer } from "../files/reuse";
import { errorAt, type ContentIssue } from "./issue";
import type { LessonFolder } from "../read/lesson-folder";
import { glossaryFile, type Glossary } from "../read/glossary";
import { quizSection } from "../read/outline";

const linksIn = oncePer((tree: Root): Link[] => {
  const links: Link[] = [];
  visit(tree, "link", (node) => void links.push(node));
  return links;
});

/** Links into other lessons (`lesson:<id>#<heading>`) must find their heading. Needs all lessons, so it runs when all are read. */
export function checkAnchors(lessons: ReadonlyMap<string, LessonFolder>): ContentIssue[] {
  const issues: ContentIssue[] = [];
  for (const folder of lessons.values()) {
    for (const document of new Set(Object.values(folder.documents))) {
      for (const node of linksIn(document.tree)) {
        const [, id = "", heading] = /^lesson:([^#]+)#(.+)$/.exec(node.url) ?? [];
        // A lesson that is only planned, or that cannot be read, has no headings to compare with.
        const target = lessons.get(id)?.documents[document.locale];
        if (
          !target ||
          heading === undefined ||
          heading === quizSection ||
          target.outline.headings.some((known) => known.id === heading)
        )
          continue;
        issues.push(
          errorAt(
            "reference-unknown",
            document.file,
            node.position?.start.line ?? 1,
            `lesson "${id}" has no heading "${heading}"`,
          ),
        );
      }
    }
  }
  return issues;
}

/** The `explainedIn` of each glossary term must name a written lesson and one of its headings, or a built-in lesson that was left out. */
export function checkExplanations(
  { terms }: Glossary,
  lineOf: (term: number) => number,
  lessons: ReadonlyMap<string, LessonFolder>,
): ContentIssue[] {
  return terms.flatMap(({ explainedIn }, index) => {
    if (explainedIn === undefined) return [];
    const [id = "", heading] = explainedIn.split("#");
    const folder = lessons.get(id);
    if (!folder && builtInLessons.has(id)) return [];
    const hasHeading = Object.values(folder?.documents ?? {}).every(({ outline }) =>
      outline.headings.some((known) => known.id === heading),
    );
    if (folder && (heading === undefined || hasHeading)) return [];
    const missing = folder
      ? `lesson "${id}" has no heading "${heading}"`
      : `there is no lesson "${id}"`;
    return [errorAt("reference-unknown", glossaryFile, lineOf(index), `explainedIn: ${missing}`)];
  });
}
