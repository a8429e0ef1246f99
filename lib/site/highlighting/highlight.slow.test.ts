import { expect, it } from "vitest";
import { highlightFile } from "./highlight";
import { type CodeLine, maxLines } from "./tokens";

const patient = 120_000;
const textsOf = (lines: CodeLine[]) => lines.map((line) => line.map(([text]) => text).join(""));
const kindsOf = (lines: CodeLine[]) => lines.flat().flatMap(([, kind]) => kind ?? []);

it("colors a file line by line, and changes none of its text", async () => {
  const lines = await highlightFile("a.ts", '/* a\r\n\r\nb */\r\nconst c = "<b>";\r\n', patient);
  expect(textsOf(lines)).toEqual(["/* a", "", "b */", 'const c = "<b>";']);
  expect(lines[2]).toEqual([["b */", "comment"]]);
  expect(lines[3]?.[0]).toEqual(["const", "keyword"]);
});

it.each([
  ["a huge file", "a.ts", "const a = 1;\n".repeat(20_000)],
  ["an endless line", "a.ts", `const a = ${"(".repeat(50_000)}`],
  ["an unknown language", "a.constructor", "const a = 1;"],
])("leaves %s plain", async (_name, path, text) => {
  const lines = await highlightFile(path, text, patient);
  expect(kindsOf(lines)).toEqual([]);
  expect(lines.length).toBeLessThanOrEqual(maxLines);
  expect(textsOf(lines).join("\n")).toBe(text.trimEnd());
});

it("stops at a file that takes too long, and colors the next one", async () => {
  const slow = `const f = ${"(a = <b>(".repeat(50)}\n`.repeat(200);
  const lines = await highlightFile("slow.ts", slow, 20);
  expect(kindsOf(lines)).toEqual([]);
  expect(textsOf(lines)).toHaveLength(200);
  expect(kindsOf(await highlightFile("next.ts", "let next;", patient))).toContain("keyword");
});
