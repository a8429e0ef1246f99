import { expect, it } from "vitest";
import { periodsOf, spread } from "./schedule";

const piecesOf = (...all: number[]) => all.map((minutes) => ({ minutes }));

it("spreads work evenly and in order, without empty weeks", () => {
  expect(spread(piecesOf(60, 60, 120, 30, 30, 60), 3)).toEqual([0, 0, 1, 2, 2, 2]);
  expect(spread(piecesOf(600, 10, 10), 3)).toEqual([0, 1, 2]);
  expect(spread([], 12)).toEqual([]);
});

it("stretches a short track to the end of the term", () => {
  expect(spread(piecesOf(10, 10), 12)).toEqual([5, 11]);
  expect(spread(piecesOf(8, 124, 30, 60, 45, 20, 90, 15), 12)).toEqual([1, 2, 4, 5, 7, 8, 10, 11]);
});

it("puts each due date into the last week of its period", () => {
  const monday = { start: "2027-02-22", weeks: 3, every: 2 };
  expect(periodsOf({ ...monday, weekday: 0 })).toEqual([
    { firstWeek: 1, lastWeek: 2, start: "2027-02-22", due: "2027-03-07" },
    { firstWeek: 3, lastWeek: 3, start: "2027-03-08", due: "2027-03-14" },
  ]);
  expect(periodsOf({ ...monday, every: 1, weekday: 1 })[0]?.due).toBe("2027-03-01");
  expect(periodsOf({ ...monday, start: "", weekday: 1 })[0]?.due).toBe("");
});
