import type { Nodes, Root } from "mdast";
import { isElement, propertyOf } from "../mdx/elements";
import { exerciseParts } from "../mdx/exercise-parts";
import { isMermaid } from "../mermaid/block";

/** The part of a lesson that a reader sees without opening anything. */
export interface MainPath {
  /** Outside code blocks. */
  readonly words: number;
  readonly chineseCharacters: number;
  readonly codeLines: number;
  /** Figures, diagrams and images. */
  readonly figures: number;
  /** The figures that the reader steps through or operates. One that is shown again counts once. */
  readonly scenes: number;
  readonly tryIts: number;
  readonly predictions: number;
  readonly exercises: number;
  /** The lines that the exercises' answers add to their starters. */
  readonly exerciseLines: number;
  /** The time to read the text and look at its figures. */
  readonly readingMinutes: number;
  /** The reading, and everything that the reader does. */
  readonly minutes: number;
}

type Rates = Partial<Record<keyof MainPath, number>>;

/** The minutes that one of each takes to read. docs/lesson-reference.md states these rates. */
const readingRates: Rates = {
  words: 1 / 170,
  chineseCharacters: 1 / 300,
  codeLines: 1 / 60,
  figures: 0.5,
  tryIts: 1,
};

/** The minutes that one of each takes to do, besides its reading. */
const doingRates: Rates = { scenes: 2, tryIts: 2, predictions: 1, exercises: 1, exerciseLines: 1 };

export function measureMainPath(tree: Root): MainPath {
  const counts = {
    codeLines: 0,
    figures: 0,
    tryIts: 0,
    predictions: 0,
    exercises: 0,
    exerciseLines: 0,
  };
  const scenes = new Set<unknown>();

  function textOf(node: Nodes): string {
    if (node.type === "text" || node.type === "inlineCode") return node.value;
    if (node.type === "inlineMath") return " formula ";

    // A formula on its own line takes about as long as ten lines of code.
    if (node.type === "math") counts.codeLines += 10;
    if (node.type === "code" && !isMermaid(node)) counts.codeLines += node.value.split("\n").length;
    if (isElement(node, "Cluster")) counts.tryIts++;
    if (isElement(node, "Predict")) counts.predictions++;

    if (isElement(node, "Exercise")) {
      const { task, starter, answer } = exerciseParts(node);
      counts.exercises++;
      counts.exerciseLines += countNewLines(starter?.value, answer?.value);
      return [...task, ...(starter ? [starter] : [])].map(textOf).join(" ");
    }
    if (isElement(node, "Compare")) return node.children.slice(-2).map(textOf).join(" ");

    if (isElement(node, "Tour")) counts.figures += node.children.filter(isHeading).length;
    if (isElement(node, "Figure", "Scene")) scenes.add(propertyOf(node, "name") ?? node);
    if (node.type === "image" || isMermaid(node) || isFigure(node)) {
      counts.figures++;
      return " ";
    }
    if (isElement(node, "Fold", "Changed", "Reply", "Break")) return " ";
    if (isElement(node, "Choice"))
      return ` ${propertyOf(node, "label") ?? propertyOf(node, "value")} `;

    if (!("children" in node)) return " ";
    const inner = node.children.map(textOf).join("");
    return inlineTypes.has(node.type) ? inner : ` ${inner} `;
  }

  const text = textOf(tree);
  const chinese = /\p{Script=Han}/gu;
  const words = text.replace(chinese, " ").split(/\s+/);
  const all = {
    ...counts,
    scenes: scenes.size,
    words: words.filter((word) => /[\p{L}\p{N}]/u.test(word)).length,
    chineseCharacters: text.match(chinese)?.length ?? 0,
  };

  const reading = minutesFor(all, readingRates);
  return {
    ...all,
    readingMinutes: Math.max(1, Math.round(reading)),
    minutes: Math.max(1, Math.round(reading + minutesFor(all, doingRates))),
  };
}

function minutesFor(counts: Readonly<Record<string, number>>, rates: Rates): number {
  return Object.entries(rates).reduce((sum, [name, rate]) => sum + (counts[name] ?? 0) * rate, 0);
}

/** Leaves out blank lines and lone brackets. */
function countNewLines(starter = "", answer = ""): number {
  const given = new Set(starter.split("\n"));
  return answer.split("\n").filter((line) => /\w/.test(line) && !given.has(line)).length;
}

const inlineTypes = new Set(["emphasis", "strong", "delete", "link", "mdxJsxTextElement"]);

/** Each heading of a tour has a picture of its own. */
const isHeading = (node: Nodes): boolean => node.type === "heading";

/** The text inside a figure is its alternative, which is folded once the figure runs. */
const isFigure = (node: Nodes): boolean => isElement(node, "Figure", "Scene", "Diagram");
