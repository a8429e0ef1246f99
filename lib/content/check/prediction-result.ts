import { numberIn, plainAnswer, valuesIn } from "@/lib/contract/prediction";
import type { PredictionClaim } from "../document/predictions";

/** Says why an output does not prove the answer. Undefined if it does. */
export function explainWrongAnswer(claim: PredictionClaim, output: string): string | undefined {
  const result = applyPick(output.trim(), claim.pick).trim();
  const problem = findMismatch(claim, result);
  const looked = claim.pick === undefined ? "The result" : `After pick="${claim.pick}", the result`;
  return problem && `${problem}. ${looked} is${result ? `:\n${result}` : " empty"}`;
}

function applyPick(output: string, pick: string | undefined): string {
  if (pick === undefined) return output;
  if (pick === "last") return output.split("\n").at(-1) ?? "";
  return [...output.matchAll(new RegExp(pick, "gm"))].map(([all, one]) => one ?? all).join("\n");
}

function findMismatch(
  { kind, answer, values }: PredictionClaim,
  result: string,
): string | undefined {
  const unless = (isSame: boolean, given: string) =>
    isSame ? undefined : `the run gives ${given}, but the answer is "${answer}"`;
  if (kind === "text") return unless(plainAnswer(result) === plainAnswer(answer), "another text");
  if (kind === "number") {
    const numbers = result.match(/(?<![\w.-])-?\d+(?:,\d{3})*(?:\.\d+)?/g) ?? [];
    if (numbers.length !== 1)
      return `the result must have one number, and has ${numbers.length}. Narrow it with \`pick\``;
    return unless(numberIn(numbers[0]) === Number(answer), numbers[0]);
  }
  const mentioned = values.includes(result) ? [result] : findMentionedValues(result, values);
  const given = mentioned.length > 0 ? `"${mentioned.join(", ")}"` : "none of the values";
  if (kind === "order") return unless(String(mentioned) === String(valuesIn(answer)), given);
  if (mentioned.length > 1)
    return `the result has the values of several choices (${given}). Narrow it with \`pick\``;
  return unless(mentioned[0] === answer, given);
}

/** The values that occur as whole words, in the order of their first occurrence. Where two overlap, the longer one counts. */
function findMentionedValues(result: string, values: readonly string[]): string[] {
  const patterns = values
    .toSorted((a, b) => b.length - a.length)
    .map((value) => value.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  const whole = new RegExp(`(?<!\\w|\\d\\.)(?:${patterns.join("|")})(?!\\w|\\.\\d)`, "g");
  return [...new Set(result.match(whole))];
}
