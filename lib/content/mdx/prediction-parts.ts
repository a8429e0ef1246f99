import type { Code, Nodes, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import { isElement, createPart, propertyOf, separateChildren, type JsxElement } from "./elements";
import { parseTranscript } from "./transcript";

/** What an author wrote inside `<Predict>`. */
export interface PredictionParts {
  readonly question: readonly RootContent[];
  readonly choices: readonly JsxElement[];
  readonly replies: readonly JsxElement[];
  /** The block with the run's output. A prediction that runs nothing has none. */
  readonly result: Code | undefined;
  readonly explanation: readonly RootContent[];
  /** Nothing separates the question from an explanation, which would then be shown with it. */
  readonly isEndUnclear?: boolean;
}

const isAnswer = (node: Nodes) => isElement(node, "Choice", "Reply");
const isRule = (node: Nodes) => node.type === "thematicBreak";

export function partsOf(predict: JsxElement): PredictionParts {
  const children = separateChildren(predict, "Choice", "Reply");
  const blocks = children.filter((node) => !isAnswer(node));
  const hasRun = propertyOf(predict, "run") !== undefined;
  const language = hasRun ? "text" : "console";
  const at = blocks.findLastIndex((node) => node.type === "code" && node.lang === language);
  const answers = {
    choices: children.filter((node) => isElement(node, "Choice")),
    replies: children.filter((node) => isElement(node, "Reply")),
  };
  if (!hasRun && (at < 0 || blocks.some(isRule)))
    return { ...answers, ...splitWithoutRun(children), result: undefined };

  return {
    question: at < 0 ? blocks : blocks.slice(0, at),
    ...answers,
    result: blocks[at] as Code | undefined,
    explanation: at < 0 ? [] : blocks.slice(at + 1),
  };
}

/** Where nothing runs, the question ends at a line of ---, or else at the first choice or reply. */
function splitWithoutRun(
  children: readonly RootContent[],
): Pick<PredictionParts, "question" | "explanation" | "isEndUnclear"> {
  const end = [children.findIndex(isRule), children.findIndex(isAnswer)].find((at) => at >= 0);
  const blocksIn = (from: number, to?: number) =>
    children.slice(from, to).filter((node) => !isAnswer(node));
  if (end === undefined)
    return { question: children, explanation: [], isEndUnclear: children.length > 1 };
  return { question: blocksIn(0, end), explanation: blocksIn(end + 1) };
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
