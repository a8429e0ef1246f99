/** Takes from a lesson what a review needs to ask its questions elsewhere. */
import type { Nodes, Root, RootContent } from "mdast";
import { storedPredictionId } from "@/lib/contract/prediction";
import type { Markup } from "@/lib/contract/mission";
import { oncePer } from "../files/reuse";
import { curlyQuotesAroundCode, setQuotes } from "../mdx/curly-quotes";
import { isElement, propertyOf } from "../mdx/elements";
import { joinChinese } from "../mdx/join-chinese";
import { toMarkup } from "../mdx/markup";
import type { Quiz } from "../schema/quiz";
import type { DailyReviewMaterial, DailyReviewPrediction } from "../types";
import type { MdxDocument } from "./lesson-document";
import { predictionsIn, type Prediction } from "./predictions";
import { refersToOthers } from "./quiz";

/** A prediction builds on the text before it, so it comes back only if a `recap` replaces that text. */
const hasRecap = ({ element }: Prediction): boolean => propertyOf(element, "recap") !== undefined;

const predictionsWithRecap = oncePer((tree: Root) => predictionsIn(tree).filter(hasRecap));

/** The questions that a review can ask, by the ids under which their answers are stored. */
export function dailyReviewQuestionsOf({ tree }: MdxDocument, quiz: Quiz | undefined): string[] {
  return [
    ...(quiz?.questions ?? []).map(({ id }) => id),
    ...predictionsWithRecap(tree).map(({ id }) => storedPredictionId(id)),
  ];
}

export function dailyReviewMaterialOf({ tree, outline }: MdxDocument): DailyReviewMaterial {
  const headings = outline.headings.filter(({ isFold }) => !isFold);
  return {
    sections: Object.fromEntries(outline.headings.map(({ id, text }) => [id, text])),
    predictions: predictionsWithRecap(tree).map((one) =>
      standAlone(one, headings.findLast(({ line }) => line < one.line)?.id),
    ),
  };
}

function standAlone(prediction: Prediction, section: string | undefined): DailyReviewPrediction {
  const { element, id, kind, answer, tolerance, question, result, explanation } = prediction;
  const text = (name: string) => {
    const written = propertyOf(element, name);
    return written && curlyQuotesAroundCode(written);
  };
  const choices = prediction.choices.map((choice) => {
    const value = propertyOf(choice, "value")?.trim() ?? "";
    return { value, label: propertyOf(choice, "label") ?? value };
  });
  const takeaway = text("takeaway");
  return {
    ...{ id, kind, answer, tolerance, section, choices, takeaway },
    unit: propertyOf(element, "unit"),
    recap: text("recap") ?? "",
    question: markupOf(question),
    keepsOrder: choices.some(({ label }) => refersToOthers.test(label)),
    replies: [...prediction.choices, ...prediction.replies]
      .filter(({ children }) => children.length > 0)
      .map((reply) => ({
        to: (propertyOf(reply, "to") ?? propertyOf(reply, "value") ?? "").trim(),
        text: markupOf(reply.children),
      })),
    output: result?.value ?? "",
    isSimulated: prediction.run === undefined,
    explanation: takeaway ? [] : markupOf(explanation),
  };
}

/** Links and terms become plain text. Figures and tables are left out. */
function markupOf(nodes: readonly Nodes[]): Markup {
  const tree = { type: "root" as const, children: structuredClone(nodes) as RootContent[] };
  joinChinese()(tree);
  setQuotes()(tree);
  return toMarkup(tree.children, {
    keepsLink: () => false,
    other: (node, children) =>
      node.type === "mdxJsxTextElement" || isElement(node, "Term", "Callout") ? children : [],
  });
}
