import { expect, it } from "vitest";
import { findSenderWarning, parseSender } from "./sender";

it.each([
  ["learn@example.org", ""],
  ['"learn@example.org"', ""],
  ["'learn@example.org'", ""],
  ["Ada's course <learn@example.org>", "Ada's course"],
  ['"CS 101, Fall" <learn@example.org>', "CS 101, Fall"],
  ["'调和 <learn@example.org>'", "调和"],
  ["Course (Fall) <learn@example.org>", "Course (Fall)"],
  ["Course learn@example.org", "Course"],
  ["Course <learn@example.org", "Course"],
  ["<learn@example.org> Course", "Course"],
  ["ada@example.org <learn@example.org>", "ada@example.org"],
])("reads the sender %s", (setting, name) => {
  expect(parseSender(setting)).toEqual({ name, address: "learn@example.org" });
});

it("warns of a sender without an address", () => {
  expect(findSenderWarning("Learn @ Example")).toContain("MAIL_FROM has no");
  for (const setting of [undefined, "root@localhost", "Ada <a@example.org>"])
    expect(findSenderWarning(setting)).toBeUndefined();
});
