import { expect, it } from "vitest";
import type { FoundLanguageHint, LanguageHintKind } from "@/lib/contract/language-hint";
import { keepConfirmedHints, withLanguageHints } from "./language-hint-problems";
import type { Problem } from "./types";

const at = (line: number, column = 1) => ({ file: "a.ts", line, column });
const error = (line: number, column = 1): Problem => ({
  ...at(line, column),
  severity: "error",
  message: "type",
});
const found = (kind: LanguageHintKind, line: number): FoundLanguageHint => ({
  habit: {
    kind,
    at: at(line),
    found: "a",
    write: "b",
    why: { en: "Why.", zh: "原因。" },
    section: "lists",
  },
  start: 0,
  end: 1,
  fix: [],
});

it.each([
  ["syntax", ["2 error Write “b” instead of “a”. Why.", "1 error type"]],
  ["name", ["2 error Write “b” instead of “a”. Why.", "1 error type", "3 error type"]],
  [
    "meaning",
    ["2 warning Write “b” instead of “a”. Why.", "1 error type", "2 error type", "3 error type"],
  ],
] as const)(
  "lists a habit of the kind %s first, without the errors that follow from it",
  (kind, listed) => {
    const problems = withLanguageHints([error(1), error(2), error(3)], [found(kind, 2)], "en");
    expect(problems.map(({ line, severity, message }) => `${line} ${severity} ${message}`)).toEqual(
      listed,
    );
  },
);

it("shows a suspected hint only if the type checker objects to its name", () => {
  const hints = [{ ...found("suspected", 2), doubted: at(2, 5) }];
  expect(keepConfirmedHints(hints, [error(2, 9), error(3, 5)])).toEqual([]);
  expect(keepConfirmedHints(hints, [error(2, 5)])).toEqual(hints);
});
