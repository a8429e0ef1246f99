import { expect } from "vitest";
import { answerTo, commandOf, prepare, type Answer, type Player } from "./player";
import type { Case } from "./suite";

const printed = ({ fails, status, output = "" }: Answer) =>
  `${status ?? (fails ? "fails" : "succeeds")}\n${output}`;

/** Expects the recorded answer from each step, and reports all that differ. */
export async function check(player: Player, testCase: Case): Promise<void> {
  await prepare(player, testCase);
  const actual: string[] = [];
  const recorded: string[] = [];
  for (const step of testCase.steps) {
    const expected = printed(step);
    const answer = await answerTo(player, testCase, step, (one) => printed(one) === expected);
    actual.push(`$ ${commandOf(step)}\n${printed(answer)}`);
    recorded.push(`$ ${commandOf(step)}\n${expected}`);
  }
  expect(actual.join("\n")).toBe(recorded.join("\n"));
}
