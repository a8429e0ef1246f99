/** Reads a prediction's number. It is outside a lesson's script budget, so it loads on demand. */
import { numberIn } from "@/lib/contract/numeric-answer";
import { toText } from "@/lib/contract/text";
import { explainNumberProblem } from "../quiz/number-key";

interface Reading {
  /** The number as `Number` reads it, or the empty string. */
  readonly answer: string;
  /** Why the reader has to type it again. */
  readonly problem: string | undefined;
}

export function readPredicted(typed: string, writtenUnit: string | undefined): Reading {
  const unit = writtenUnit ? toText(writtenUnit) : undefined;
  const locale = document.documentElement.lang.startsWith("zh") ? "zh" : "en";
  return {
    answer: String(numberIn(typed, unit) ?? ""),
    problem: explainNumberProblem(typed, unit, locale),
  };
}
