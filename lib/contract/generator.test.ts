import { expect, it } from "vitest";
import { randomFrom, stream } from "@/lib/sim/random/streams";
import { type Draft, offerCombinations, offerOutcomes } from "./generator";

const random = randomFrom(() => stream(1, "question", "test"));
const reasoned = <Outcome>(outcome: Outcome) => [outcome, "Because."] as const;
const valuesOf = (draft: Pick<Draft, "options"> | undefined) =>
  draft?.options.map(({ value }) => value).sort();

it("offers three different wrong outcomes, on either side of the key", () => {
  const offer = (...wrong: number[]) =>
    valuesOf(offerOutcomes(random, String, reasoned(5), wrong.map(reasoned)));
  expect(offer(4, 4, 5, 6)).toBeUndefined();

  const ranks = Array.from({ length: 40 }, () => offer(1, 2, 3, 7, 8, 9)?.indexOf("5"));
  expect(new Set(ranks)).toEqual(new Set([0, 1, 2, 3]));
});

it("combines two mistakes, so that a majority vote on the parts does not reveal the key", () => {
  const offer = (...wrong: string[]) =>
    valuesOf(
      offerCombinations(
        random,
        (parts) => parts.join(""),
        reasoned([..."ab"]),
        wrong.map((word) => reasoned([...word])),
      ),
    );
  expect(offer("xb", "ab", "zz", "ay")).toEqual(["ab", "ay", "xb", "xy"]);
  expect(offer("xb", "yb", "zb")).toBeUndefined();
});
