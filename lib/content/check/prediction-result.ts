import { numberIn } from "@/lib/contract/numeric-answer";
import { plainAnswer, valuesIn } from "@/lib/contract/prediction";
import type { PredictionClaim } from "../document/predictions";

/** Says why an output does not prove the answer. Undefined if it does. */
export function explainWrongAnswer(claim: PredictionClaim, output: string): string | undefined {
  const result = applyPick(output.trim(), claim.pick).trim();
  const problem = findMismatch(claim, result);
  const resultLabel =
    claim.pick === undefined ? "The result" : `After pick="${claim.pick}", the result`;
  return problem && `${problem}. ${resultLabel} is${result ? `:\n${result}` : " empty"}`;
}

/**
 * `pick` is "last" for the last line, or a regular expression. Each match gives its first group, or
 * else all of itself.
 */
function applyPick(output: string, pick: string | undefined): string {
  if (pick === undefined) return output;
  if (pick === "last") return output.split("\n").at(-1) ?? "";
  return [...output.matchAll(new RegExp(pick, "gm"))]
    .map(([match, group]) => group ?? match)
    .join("\n");
}

function findMismatch(
  { kind, answer, values }: PredictionClaim,
  result: string,
): string | undefined {
  const mismatchUnless = (isSame: boolean, given: string) =>
    isSame ? undefined : `the run gives ${given}, but the answer is "${answer}"`;
  if (kind === "text")
    return mismatchUnless(plainAnswer(result) === plainAnswer(answer), "another text");
  if (kind === "number") {
    // This matches numbers such as -1,234.5, but not the digits in a name such as web-1.
    const numbers = result.match(/(?<![\w.-])-?\d+(?:,\d{3})*(?:\.\d+)?/g) ?? [];
    if (numbers.length !== 1)
      return `the result must have one number, and has ${numbers.length}. Narrow it with \`pick\``;
    return mismatchUnless(numberIn(numbers[0]) === Number(answer), numbers[0]);
  }
  const mentioned = values.includes(result) ? [result] : findMentionedValues(result, values);
  const given = mentioned.length > 0 ? `"${mentioned.join(", ")}"` : "none of the values";
  if (kind === "order")
    return mismatchUnless(String(mentioned) === String(valuesIn(answer)), given);
  if (mentioned.length > 1)
    return `the result has the values of several choices (${given}). Narrow it with \`pick\``;
  return mismatchUnless(mentioned[0] === answer, given);
}

/** The values that occur as whole words, in the order of their first occurrence. Where two overlap, the longer one counts. */
function findMentionedValues(result: string, values: readonly string[]): string[] {
  const patterns = values
    .toSorted((a, b) => b.length - a.length)
    .map((value) => value.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  const anyWholeValue = new RegExp(`(?<!\\w|\\d\\.)(?:${patterns.join("|")})(?!\\w|\\.\\d)`, "g");
  return [...new Set(result.match(anyWholeValue))];
}
