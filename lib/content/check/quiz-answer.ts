import { needsTolerance } from "@/lib/contract/number-key";
import { readNumberKey } from "@/lib/contract/numeric-answer";
import type { WrittenQuestion } from "../schema/quiz";
import { explainKeyProblem } from "./key-problems";

/** Says why a question's answer could not be marked as its author means it. */
export function findAnswerProblem(question: WrittenQuestion): string | undefined {
  const { answer, options, kind } = question;
  if (answer !== undefined) return findNumberProblem(question, answer);
  if (kind === "number") return "needs an `answer`";
  if (options.length === 0) return "needs `options`, or a number as its `answer`";
  if (question.tolerance !== undefined || question.unit)
    return "has options, so it cannot have a `tolerance` or a `unit`";

  const correct = options.filter((option) => option.correct);
  if (correct.length === 0) return "has no correct option";
  if (correct.length > 1 && kind !== "multiple")
    return `has ${correct.length} correct options. Keep one, or set kind: multiple`;
  if (question.explanation && correct.every(({ explanation }) => explanation))
    return "explains its right answer twice. Keep its own `explanation` or the option's";
  return undefined;
}

function findNumberProblem(
  { options, kind = "number", tolerance, unit }: WrittenQuestion,
  answer: string,
): string | undefined {
  if (options.length > 0)
    return "has options, so it cannot have an `answer`. Mark the right option with correct: true";
  if (kind !== "number") return `has a number as its \`answer\`. Remove kind: ${kind}`;

  const key = readNumberKey({ answer, tolerance }, unit);
  if (typeof key === "string") return explainKeyProblem(key, { answer, tolerance }, unit);
  if (tolerance === undefined && needsTolerance(key.answer))
    return `has the answer ${key.answer}, whose digits nobody will type in full. Give it a \`tolerance\``;
  return undefined;
}
