import { expect, it } from "vitest";
import { report, test } from "../testing/reports";
import { failureMarks } from "./marks";
import { viewReport } from "./view";

const title = (id: string) => ({ en: `Test ${id}`, zh: id });

it("a line that several tests point at is marked once, with all their titles", () => {
  const at = { file: "queue.ts", line: 3, column: 5 };
  const failed = (id: string, line: number) =>
    test(id, { status: "failed", failure: { code: "assertion", at: { ...at, line } } });
  const tests = (group: string, ...ids: string[]) =>
    ids.map((id) => ({ id, group, title: title(id), hidden: false }));
  const lab = {
    groups: ["first", "later"].map((id) => ({ id, title: title(id) })),
    tests: [...tests("first", "a", "b", "c"), ...tests("later", "d")],
    files: [],
    starter: {},
  };
  const view = viewReport(lab, {
    report: report({ tests: [failed("a", 3), failed("b", 9), failed("c", 3), failed("d", 11)] }),
    files: {},
    before: [],
  });
  // The stage of "d" is not begun: what it points at is still to be written.
  const marks = failureMarks(view, undefined, (text) => text.en);
  expect(marks).toEqual([
    { ...at, label: "Test a\n\nTest c" },
    { ...at, line: 9, label: "Test b" },
  ]);
});
