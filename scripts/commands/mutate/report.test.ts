import { expect, test } from "vitest";
import { mutationReport } from "./report";
import type { MutationResults } from "./run";
import { parseSurvivors } from "../../shared/mutations/survivors";

const title = { en: "t", zh: "题" };
const lab = {
  id: "queue",
  tests: [
    { id: "plain", group: "g", title, hidden: false },
    { id: "secret", group: "g", title, hidden: true },
    { id: "last", group: "h", title, hidden: false },
  ],
};
const changes = ["a.ts f: i-- => (dropped)", "a.ts f: x => false"].map((id, index) => ({
  id,
  file: "a.ts",
  line: index + 7,
  text: "",
  laterStages: ["h"],
}));
const survives: MutationResults = {
  "a.ts f: i-- => (dropped)": { passed: true },
  "a.ts f: x => false": { passed: false, test: "plain" },
};
const entry = "a.ts f: i-- => (dropped) -- same: i is never read.";
const report = (list: string, outcomes = survives) =>
  mutationReport(lab, changes, outcomes, parseSurvivors(list, changes));

test("a survivor that is not listed fails, and is shown with its file and line", () => {
  const { ok, lines } = report("");
  expect(ok).toBe(false);
  expect(lines).toContain("  labs/queue/solution/a.ts:7  a.ts f: i-- => (dropped)");
});

test("a listed survivor passes", () => {
  expect(report(`# A comment\r\n\r\n${entry}  \r\n`)).toEqual({
    ok: true,
    lines: ["queue: 2 changes, 1 caught, 1 listed as same, 0 listed as open, 0 not listed"],
  });
});

test.each([
  ["a.ts f: x => false -- open: Any order.", "lists a change that plain catches"],
  ["a.ts g: x => false -- same: Gone.", "names a change that the reference does not have"],
  ["a.ts f: x => false -- same:", "must read"],
  [entry, "repeats line 1"],
])("the entry `%s` fails: %s", (line, problem) => {
  const { ok, lines } = report(`${entry}\n${line}`);
  expect(ok).toBe(false);
  expect(lines.join("\n")).toContain(`survivors.txt:2 ${problem}`);
});

test("a change that only a hidden test catches is shown, but passes", () => {
  const outcomes = { ...survives, "a.ts f: x => false": { passed: false, test: "secret" } };
  const { ok, lines } = report(entry, outcomes);
  expect(ok).toBe(true);
  expect(lines[1]).toBe("  labs/queue/solution/a.ts:8  a.ts f: x => false");
});

test("a change that only a later stage catches is shown with that test, but passes", () => {
  const outcomes = { ...survives, "a.ts f: x => false": { passed: false, test: "last" } };
  const { ok, lines } = report(entry, outcomes);
  expect(ok).toBe(true);
  expect(lines[0]).toContain("Only a later stage");
  expect(lines[1]).toBe("  labs/queue/solution/a.ts:8  a.ts f: x => false  (last)");
});
