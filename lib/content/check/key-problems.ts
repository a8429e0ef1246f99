import { roundOff } from "@/lib/contract/number-key";
import { type KeyProblem, numberIn, type WrittenKey } from "@/lib/contract/numeric-answer";
import type { Text } from "@/lib/contract/text";

/** Says what is wrong with the key of a question or a prediction, in words that follow its name. */
export function explainKeyProblem(
  problem: KeyProblem,
  { answer, tolerance = "" }: WrittenKey,
  unit: Text | undefined,
): string {
  switch (problem) {
    case "answer":
      return `has the answer "${answer}", which has no clear value. Write a decimal number such as 1500 or 0.25, and put its unit into \`unit\``;
    case "too-many-digits":
      return `has the answer ${answer}, but only 15 of its digits can be compared. Give it a \`tolerance\`, or ask for a smaller number`;
    case "tolerance":
      return `has the tolerance "${tolerance}". Write a number of at least 0, or a percentage such as 2%`;
    case "ambiguous-tolerance": {
      const points = numberIn(tolerance.replace(/^[\s±+/-]+/, ""), unit)!;
      const share = roundOff((Math.abs(numberIn(answer, unit)!) * points) / 100);
      return `has the unit % and the tolerance "${tolerance}", which has two meanings. Write ${points} for percentage points, or ${share} for ${points}% of the answer`;
    }
  }
}
