/** Extracts a lesson's questions, so that the daily review can ask them outside the lesson. */
import type { Image, Nodes, Root, RootContent } from "mdast";
import { toReplyTarget } from "@/lib/contract/numeric-answer";
import { storedPredictionId } from "@/lib/contract/prediction";
import type { Markup } from "@/lib/contract/mission";
import { memoizePerObject } from "../files/reuse";
import type { Formula } from "../formulas/syntax";
import { typesetFormulas, type Typesetting } from "../formulas/typeset";
import { curlyQuotesAroundCode } from "../schema/curly-quotes";
import { setQuotes } from "../compile/set-quotes";
import { isElement, propertyOf } from "../mdx/elements";
import { placeImages } from "../mdx/image";
import type { TextImages } from "../model/assets";
import { joinChinese } from "../compile/join-chinese";
import { toMarkup } from "../compile/markup";
import type { Quiz } from "../schema/quiz";
import type {
  DailyReviewMaterial,
  DailyReviewPrediction,
  DailyReviewQuestion,
} from "../model/types";
import type { MdxDocument } from "../model/document";
import { predictionsIn, type Prediction } from "../document/predictions";
import { refersToOthers } from "./quiz";

type Formulas = ReadonlyMap<Formula, Typesetting>;

/** A prediction builds on the text before it, so it comes back only if a `recap` replaces that text. */
const hasRecap = ({ element }: Prediction): boolean => propertyOf(element, "recap") !== undefined;

const predictionsWithRecap = memoizePerObject((tree: Root) => predictionsIn(tree).filter(hasRecap));

/** The id of the last heading above a prediction. */
function sectionOf({ line }: Prediction, { outline }: MdxDocument): string | undefined {
  return outline.headings.findLast((heading) => !heading.isFold && heading.line < line)?.id;
}

/** The questions that a review can ask. One that names no section, and repeats no prediction, is a topic by itself. */
export function dailyReviewQuestionsOf(
  document: MdxDocument,
  quiz: Quiz | undefined,
): DailyReviewQuestion[] {
  const predictions = predictionsWithRecap(document.tree).map((one) => {
    const id = storedPredictionId(one.id);
    return { id, topic: sectionOf(one, document) ?? id };
  });
  const questions = (quiz?.questions ?? []).map(({ id, section, repeats }) => {
    const repeatedPrediction = predictions.find(
      (one) => repeats && one.id === storedPredictionId(repeats),
    );
    return { id, topic: repeatedPrediction?.topic ?? section ?? `question:${id}` };
  });
  return [...questions, ...predictions];
}

export async function dailyReviewMaterialOf(
  document: MdxDocument,
  images: TextImages = {},
): Promise<DailyReviewMaterial> {
  const sections = Object.fromEntries(document.outline.headings.map(({ id, text }) => [id, text]));
  if (predictionsWithRecap(document.tree).length === 0) return { sections, predictions: [] };
  const tree = structuredClone(document.tree);
  placeImages(images)(tree);
  // A prediction's formula may use a command that an earlier one defines.
  const formulas = await typesetFormulas(tree);
  const predictions = predictionsWithRecap(tree).map((one) =>
    toReviewPrediction(one, sectionOf(one, document), formulas),
  );
  return { sections, predictions };
}

function toReviewPrediction(
  prediction: Prediction,
  section: string | undefined,
  formulas: Formulas,
): DailyReviewPrediction {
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
    id,
    kind,
    answer,
    tolerance,
    section,
    choices,
    takeaway,
    unit: propertyOf(element, "unit"),
    recap: text("recap") ?? "",
    question: markupOf(question, formulas),
    keepsOrder: choices.some(({ label }) => refersToOthers.test(label)),
    replies: [...prediction.choices, ...prediction.replies]
      .filter(({ children }) => children.length > 0)
      .map((reply) => ({
        to: toReplyTarget(kind, propertyOf(reply, "to") ?? propertyOf(reply, "value") ?? ""),
        text: markupOf(reply.children, formulas),
      })),
    output: result?.value ?? "",
    isSimulated: prediction.run === undefined,
    explanation: takeaway ? [] : markupOf(explanation, formulas),
  };
}

/** Changes the nodes. Links and terms become plain text. Figures and tables are left out. */
function markupOf(nodes: readonly Nodes[], formulas: Formulas): Markup {
  const tree = { type: "root" as const, children: nodes as RootContent[] };
  joinChinese()(tree);
  setQuotes()(tree);
  return toMarkup(tree.children, {
    keepsLink: () => false,
    typeset: (node) => formulas.get(node),
    other(node, children) {
      if (node.type === "image") return toImageMarkup(node);
      const isKept = node.type === "mdxJsxTextElement" || isElement(node, "Term", "Callout");
      return isKept ? children : [];
    },
  });
}

function toImageMarkup({ url, alt, data }: Image): Markup {
  const { width, height } = data?.hProperties ?? {};
  const props = { width, height, src: url, alt: alt ?? "" };
  return [{ tag: "em", element: { name: "img", props }, children: [] }];
}
