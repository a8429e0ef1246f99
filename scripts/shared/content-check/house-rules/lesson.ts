/** The rules for the structure of a built-in lesson. */
import type { ListItem, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { measureMainPath } from "@/lib/content/document/reading-time";
import { isElement, lineOf, propertyOf } from "@/lib/content/mdx/elements";
import { partsOf } from "@/lib/content/mdx/prediction-parts";
import { headingId, sectionOf } from "@/lib/content/mdx/tree";
import type { MdxDocument } from "@/lib/content/model/document";

export interface Problem {
  readonly line: number;
  readonly message: string;
}

type Lesson = Pick<MdxDocument, "file" | "tree">;

const maxReadingMinutes = 20;

export function findLessonProblems(lesson: Lesson): Problem[] {
  const { tree } = lesson;
  return [
    ...checkMainPath(lesson),
    ...checkHidden(tree),
    ...checkWalk(tree),
    ...checkSummary(tree),
  ];
}

function checkMainPath({ file, tree }: Lesson): Problem[] {
  const { readingMinutes, predictions } = measureMainPath(tree);
  const problems: Problem[] = [];

  if (readingMinutes > maxReadingMinutes) {
    const message = `the lesson takes over ${maxReadingMinutes} minutes to read. Shorten it, or move details into a <Fold>`;
    problems.push({ line: 1, message });
  }

  if (predictions < 2 && !file.startsWith("content/community/")) {
    const message = `a technical lesson needs two predictions outside its folds, and this one has ${predictions}. Add a <Predict>`;
    problems.push({ line: 1, message });
  }

  return problems;
}

function checkHidden(tree: Root): Problem[] {
  const problems: Problem[] = [];

  visit(tree, (node) => {
    if (isElement(node, "Fold") && propertyOf(node, "id") === "upstream") {
      const message = "a fold hides the walk through the source. Make it a ## section";
      problems.push({ line: lineOf(node), message });
    }
    if (!isElement(node, "Predict")) return;

    if (!partsOf(node).result) {
      const message = 'a run must prove this prediction. Add a ```console block, or run="…"';
      problems.push({ line: lineOf(node), message });
    }

    visit(node, (inner) => {
      if (!isElement(inner, "Scene", "Diagram", "Figure")) return;

      const message = "a prediction hides this picture. Move it below the </Predict>";
      problems.push({ line: lineOf(inner), message });
    });
  });

  return problems;
}

function checkWalk(tree: Root): Problem[] {
  const section = sectionOf(tree, "upstream");
  if (!section[0]) return [];

  const steps = listItems(section);
  if (steps.length < 4 || steps.length > 6) {
    const message = `the walk through the source lists ${steps.length} functions. List four to six`;
    return [{ line: lineOf(section[0]), message }];
  }

  const message =
    "this step of the walk has no link to a line on GitHub. End its URL with #L<line>";
  return steps
    .filter((step) => !/github\.com[^"]+#L\d+/.test(JSON.stringify(step)))
    .map((step) => ({ line: lineOf(step), message }));
}

function checkSummary(tree: Root): Problem[] {
  const last = tree.children
    .filter((node) => node.type === "heading")
    .findLast((heading) => heading.depth === 2 && headingId(heading).written !== "lab");
  const isSummary = last && headingId(last).written === "summary";
  const { length } = listItems(sectionOf(tree, "summary"));
  if (isSummary && length >= 3 && length <= 5) return [];

  const message =
    "end the lesson with a section {#summary} that lists three to five points. Only {#lab} may follow it";
  return [{ line: last ? lineOf(last) : 1, message }];
}

/** Returns the items of a section's first list. */
function listItems(section: readonly Nodes[]): ListItem[] {
  return section.find((node) => node.type === "list")?.children ?? [];
}
