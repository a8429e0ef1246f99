import { expect, it } from "vitest";
import { distinctHeadings } from "./column-names";

it("leaves a name to its oldest assignment, and adds the date or a number to the others", () => {
  const dueAt = Date.UTC(2027, 2, 7, 20);
  const headings = [
    { text: "Quiz", assignment: { id: "b", dueAt } },
    { text: "Quiz", assignment: { id: "a", dueAt } },
    { text: "Quiz", assignment: { id: "c", dueAt } },
    { text: "quiz", assignment: { id: "d", dueAt: null } },
  ];
  expect(distinctHeadings(headings, "Asia/Shanghai")).toEqual([
    "Quiz [2027-03-08]",
    "Quiz",
    "Quiz [2027-03-08] #2",
    "quiz #2",
  ]);
});
