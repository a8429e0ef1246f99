import { expect, it } from "vitest";
import { tint } from "./tint";

it("colours what it knows, and keeps every character, also of unfinished code", () => {
  const code = 'const web1 = f("//", 10); // if 3\nreturn "open /* and on';
  const pieces = tint(code);
  expect(pieces.map(({ text }) => text).join("")).toBe(code);
  expect(pieces.flatMap(({ kind, text }) => (kind ? [`${kind} ${text}`] : []))).toEqual([
    "keyword const",
    'string "//"',
    "constant 10",
    "comment // if 3",
    "keyword return",
    "comment /* and on",
  ]);
});
