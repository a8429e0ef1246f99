import type { Code, Nodes, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import { isElement, createPart, propertyOf, separateChildren, type JsxElement } from "./elements";
import { parseTranscript } from "./transcript";

/** What an author wrote inside `<Predict>`. */
export interface PredictionParts {
  readonly question: readonly RootContent[];
  readonly choices: readonly JsxElement[];
  readonly replies: readonly JsxElement[];
  /** The block with the run's output. */
  readonly result: Code | undefined;
  readonly explanation: readonly RootContent[];
}

const isAnswer = (node: Nodes) => isElement(node, "Choice", "Reply");

export function partsOf(predict: JsxElement): PredictionParts {
  const children = separateChildren(predict, "Choice", "Reply");
  const blocks = children.filter((node) => !isAnswer(node));
  const language = propertyOf(predict, "run") === undefined ? "console" : "text";
  const at = blocks.findLastIndex((node) => node.type === "code" && node.lang === language);
  return {
    question: at < 0 ? blocks : blocks.slice(0, at),
    choices: children.filter((node) => isElement(node, "Choice")),
    replies: children.filter((node) => isElement(node, "Reply")),
    result: blocks[at] as Code | undefined,
    explanation: at < 0 ? [] : blocks.slice(at + 1),
  };
}

/** Remark plugin: sorts the content of each `<Predict>` into the parts that lib/ui/predict expects. */
export function arrangePredictions() {
  return (tree: Root): void => {
    visit(tree, "mdxJsxFlowElement", (element) => {
      if (element.name !== "Predict") return;
      const { question, choices, replies, result, explanation } = partsOf(element);
      const steps = result?.lang === "console" ? parseTranscript(result.value) : [];
      const value = steps.map(({ command }) => command).join("\n");
      (element.children as Nodes[]) = [
        createPart("question", question),
        createPart("commands", value ? [{ type: "code", lang: "bash", value }] : []),
        ...[...choices, ...replies].map((one) => ({ ...one, type: "mdxJsxFlowElement" }) as Nodes),
        createPart("result", result ? [result] : []),
        createPart("explanation", explanation),
      ];
    });
  };
}
