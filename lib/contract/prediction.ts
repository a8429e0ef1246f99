/**
 * How a reader's prediction is compared and stored. An answer is one string, whatever its kind.
 * A number has been read by ./numeric-answer.ts before it gets here, so `Number` understands it.
 */

import { isWithin } from "./tolerance";

export const predictionKinds = ["choice", "number", "order", "text"] as const;
export type PredictionKind = (typeof predictionKinds)[number];

/** In characters. Any answer of this length fits a stored quiz answer. */
export const longestAnswer = 200;

export interface Expected {
  readonly kind: PredictionKind;
  /** For an order, the values with commas between them. */
  readonly answer: string;
  /** How far a reader's number may be from the answer. */
  readonly tolerance?: number | undefined;
}

/** Ignores case, spacing, and the full-width forms that a Chinese keyboard types. */
export function plainAnswer(text: string): string {
  return text.normalize("NFKC").trim().replace(/\s+/g, " ").toLowerCase();
}

export const valuesIn = (order: string): string[] => order.split(",").map((each) => each.trim());

export function isRight(expected: Expected, given: string): boolean {
  const { kind, answer, tolerance = 0 } = expected;
  return kind === "number"
    ? given !== "" && isWithin(Number(given), Number(answer), tolerance)
    : replyFits(expected, answer, given);
}

/** Whether `<Reply to="…">` applies to the given answer. */
export function replyFits(expected: Expected, to: string, given: string): boolean {
  if (expected.kind === "choice") return to === given;
  if (expected.kind === "text") return plainAnswer(to) === plainAnswer(given);
  if (expected.kind === "order") {
    // The reply applies if the reader put the values that it names in the same relative order.
    const named = valuesIn(to);
    return String(valuesIn(given).filter((each) => named.includes(each))) === String(named);
  }
  const number = Number(given);
  if (to !== "less" && to !== "more") return number === Number(to);
  return !isRight(expected, given) && number < Number(expected.answer) === (to === "less");
}

const prefix = "predict:";

/** Predictions are stored among a lesson's quiz answers, under ids that no quiz question can have. */
export const storedPredictionId = (id: string): string => prefix + id;
export const isStoredPrediction = (question: string): boolean => question.startsWith(prefix);

/**
 * Encodes a typed answer as a quiz's stored options, each of which has at most 100 characters that are
 * valid in an id. Any other character becomes `:` and four hex digits.
 */
export function toStoredOptions(answer: string): string[] {
  const escape = (unit: string) => `:${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return answer.replace(/[^\w./-]/g, escape).match(/.{1,100}/g) ?? [];
}

/** The empty string is a skipped prediction. */
export function fromStoredOptions(options: readonly string[]): string {
  return options
    .join("")
    .replace(/:([\da-f]{4})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
}
