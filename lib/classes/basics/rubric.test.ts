import { expect, it } from "vitest";
import { scoresFor } from "./rubric";

const design = { name: "Design", points: 5 };
const tests = { name: "Tests", points: 5 };
const marks = [
  { ...design, score: 4 },
  { ...tests, score: 1 },
];

it("finds a criterion's score after the rubric was reordered or a criterion was renamed", () => {
  expect(scoresFor([tests, design], marks)).toEqual([1, 4]);
  expect(scoresFor([design, { ...tests, name: "Testing" }], marks)).toEqual([4, 1]);
});

it("gives a new criterion no score", () => {
  const style = { name: "Style", points: 5 };
  expect(scoresFor([style, design], marks)).toEqual([undefined, 4]);
  expect(scoresFor([design, style, tests], marks)).toEqual([4, undefined, 1]);
  expect(scoresFor([design, { ...style, points: 2 }], marks)).toEqual([4, undefined]);
});
