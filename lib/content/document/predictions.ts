import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { readTolerance } from "@/lib/contract/numeric-answer";
import { predictionKinds, type Expected } from "@/lib/contract/prediction";
import { isElement, isExpression, lineOf, propertyOf, type JsxElement } from "../mdx/elements";
import { partsOf, type PredictionParts } from "../mdx/prediction-parts";

/** Beside a lesson's texts. It exports the functions that `<Predict run="…">` names. */
export const predictionsFile = "predictions.ts";

/** A `<Predict>` as it is written. It may be invalid: see check/predictions.ts. */
export interface Prediction extends Expected, PredictionParts {
  readonly element: JsxElement;
  readonly line: number;
  readonly id: string;
  readonly run: string | undefined;
  readonly pick: string | undefined;
  /** The values of its choices. */
  readonly values: readonly string[];
  /** The id of the try-it around it. */
  readonly tryIt: string | undefined;
  /** A property is written as `answer={3}`, so its value is unknown. check/component.ts reports that. */
  readonly hasExpression: boolean;
}

export function predictionsIn(tree: Root): Prediction[] {
  const found: Prediction[] = [];
  const tryIts = new Map<JsxElement, string | undefined>();
  visit(tree, (element) => {
    if (isElement(element, "Cluster")) {
      visit(element, (inner) => {
        if (isElement(inner, "Predict")) tryIts.set(inner, propertyOf(element, "mission"));
      });
    }
    if (!isElement(element, "Predict")) return;
    const parts = partsOf(element);
    const answer = propertyOf(element, "answer")?.trim() ?? "";
    const tolerance = propertyOf(element, "tolerance");
    found.push({
      ...parts,
      element,
      line: lineOf(element),
      id: propertyOf(element, "id") ?? "",
      kind: predictionKinds.find((kind) => kind === propertyOf(element, "kind")) ?? "choice",
      answer,
      tolerance: readTolerance({ answer, tolerance }, propertyOf(element, "unit")),
      run: propertyOf(element, "run"),
      pick: propertyOf(element, "pick"),
      values: parts.choices.map((choice) => propertyOf(choice, "value")?.trim() ?? ""),
      tryIt: tryIts.get(element),
      hasExpression: [element, ...parts.choices, ...parts.replies].some(({ attributes }) =>
        attributes.some(isExpression),
      ),
    });
  });
  return found;
}

/** A prediction's claim about the output of its run. */
export interface PredictionClaim extends Pick<Expected, "kind" | "answer"> {
  readonly pick?: string | undefined;
  readonly values: readonly string[];
}
