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
  readonly tryIts: number;
  readonly predictions: number;
  readonly minutes: number;
}

/** With these, 1,800 words, four figures, a try-it and 60 lines of code take 15 minutes. */
const perMinute = { words: 170, chineseCharacters: 300, codeLines: 60, figures: 2, tryIts: 1 };

export function mainPathOf(tree: Root): MainPath {
  const counts = { codeLines: 0, figures: 0, tryIts: 0, predictions: 0 };
  function textOf(node: Nodes): string {
    if (node.type === "text" || node.type === "inlineCode") return node.value;
    if (node.type === "inlineMath") return " formula ";
    // A formula on its own line takes about as long as ten lines of code.
    if (node.type === "math") counts.codeLines += 10;
    if (node.type === "code" && !isMermaid(node)) counts.codeLines += node.value.split("\n").length;
    if (isElement(node, "Cluster")) counts.tryIts++;
    if (isElement(node, "Predict")) counts.predictions++;
    if (isElement(node, "Exercise")) {
      const { task, starter } = exerciseParts(node);
      return [...task, ...(starter ? [starter] : [])].map(textOf).join(" ");
    }
    if (isElement(node, "Compare")) return node.children.slice(-2).map(textOf).join(" ");
    if (isElement(node, "Tour")) counts.figures += node.children.filter(isHeading).length;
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
    words: words.filter((word) => /[\p{L}\p{N}]/u.test(word)).length,
    chineseCharacters: text.match(chinese)?.length ?? 0,
  };
  const minutes = Object.entries(perMinute).reduce(
    (sum, [name, rate]) => sum + all[name as keyof typeof perMinute] / rate,
    0,
  );
  return { ...all, minutes: Math.max(1, Math.round(minutes)) };
}

const inlineTypes = new Set(["emphasis", "strong", "delete", "link", "mdxJsxTextElement"]);

/** Each heading of a tour has a picture of its own. */
const isHeading = (node: Nodes): boolean => node.type === "heading";

/** The text inside a figure is its alternative, which is folded once the figure runs. */
const isFigure = (node: Nodes): boolean => isElement(node, "Figure", "Scene", "Diagram");
