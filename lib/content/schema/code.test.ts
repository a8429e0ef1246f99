import { expect, test } from "vitest";
import { parseCodeMeta, parseOwnCodeMeta, splitCodeInfo } from "./code";

test.each([
  ["", { title: null, marks: [], firstLine: null }],
  ['title="a b.go" {2,4-6} lines=10', { title: "a b.go", marks: [2, 4, 5, 6], firstLine: 10 }],
  ['lines {1} title="x"', { title: "x", marks: [1], firstLine: 1 }],
  ['hl_lines="2 4-5" linenums="3"', { title: null, marks: [2, 4, 5], firstLine: 3 }],
  ["title='a.js' showLineNumbers {1,3} live", { title: "a.js", marks: [1, 3], firstLine: 1 }],
  [
    '{linenos=table,hl_lines=[1,"3-4"],linenostart=9}',
    { title: null, marks: [1, 3, 4], firstLine: 9 },
  ],
  ["showLineNumbers{5}", { title: null, marks: [], firstLine: 5 }],
  ["linenos=false nocopy", { title: null, marks: [], firstLine: null }],
])("%j is read", (meta, expected) => {
  const read = parseCodeMeta(meta);
  expect({ ...read, marks: [...read.marks] }).toEqual(expected);
});

test.each(["titel=x", "{a}", "{1-}", "lines=ten"])("%j is not our syntax", (meta) =>
  expect(parseOwnCodeMeta(meta)).toBeNull(),
);

test.each([
  ["js{1,3}", "js", "{1,3}"],
  ["C++", "C++", ""],
  ["{.py}", "python", "}"],
  ["rust,ignore", "rust", ",ignore"],
  ['title="a b"', "", 'title="a b"'],
])("the info string %j names its language", (info, language, meta) =>
  expect(splitCodeInfo(info)).toEqual({ language, meta }),
);
