import { expect, it } from "vitest";
import { highlightTypeScript, highlightLines } from "./highlight";

it("colors what it knows, and keeps every character, also of unfinished code", () => {
  const code = 'const web1 = f("//", 10); // if 3\nreturn "open /* and on';
  const pieces = highlightTypeScript(code);
  expect(pieces.map(({ text }) => text).join("")).toBe(code);
  expect(pieces.flatMap(({ kind, text }) => (kind ? [`${kind} ${text}`] : []))).toEqual([
    "keyword const",
    'string "//"',
    "constant 10",
    "comment // if 3",
    "keyword return",
    'string "open /* and on',
  ]);
});

it("tells keywords from properties, and regular expressions from divisions and comments", () => {
  const code =
    'await this.pods.delete({ delete: true, ...this });\nif (/^tcp:\\/\\/["]/.test(`a`)) x = a / b / "\\"";';
  expect(
    highlightLines(code).map((line) =>
      line.flatMap(({ kind, text }) => (kind ? [`${kind} ${text}`] : [])),
    ),
  ).toEqual([
    ["keyword await", "keyword this", "constant true", "keyword this"],
    ["keyword if", 'string /^tcp:\\/\\/["]/', "string `a`", 'string "\\""'],
  ]);
});

it("colors a comment or a template across lines", () => {
  const code = "/* one\nif */ await pods.delete(`a\n${1}`, Pod);";
  const lines = highlightLines(code);
  expect(lines.map((line) => line.map(({ text }) => text).join(""))).toEqual(code.split("\n"));
  expect(lines.flat().flatMap(({ text, kind }) => (kind ? [`${kind} ${text}`] : []))).toEqual([
    "comment /* one",
    "comment if */",
    "keyword await",
    "string `a",
    "string ${",
    "constant 1",
    "string }`",
    "type Pod",
  ]);
});
