import { expect, it } from "vitest";
import { createNamer } from "./namesakes";

function namesOf(...people: object[]): string[] {
  const blank = { name: "李娜", studentNumber: "", email: "", section: "" };
  const members = people.map((each, index) => ({ id: `m${index}`, ...blank, ...each }));
  return members.map(createNamer(members));
}

it("adds a detail only to a name that several members have, in any spelling", () => {
  expect(
    namesOf(
      { name: "Wei Zhang", studentNumber: "1" },
      { name: "ZHANG Wei", studentNumber: "2" },
      { name: "Ada", studentNumber: "3" },
    ),
  ).toEqual(["Wei Zhang (1)", "ZHANG Wei (2)", "Ada"]);
});

it("takes the first detail that is a namesake's own, and numbers those who have none", () => {
  expect(
    namesOf(
      { studentNumber: "7", email: "na@example.org" },
      { studentNumber: "7", section: "A" },
      { section: "B" },
      { section: "B" },
    ),
  ).toEqual(["李娜 (na@example.org)", "李娜 (A)", "李娜 (#3)", "李娜 (#4)"]);
});
