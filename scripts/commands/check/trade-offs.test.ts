import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { locales } from "@/lib/i18n/locales";
import { readTradeOffs, tradeOffsFile } from "@/lib/lab-folder/trade-offs";
import { findingLines } from "../../shared/checks/finding";
import { tradeOffFindings } from "./trade-offs";
import { yamlFindings } from "./yaml";

const folder = mkdtempSync(path.join(tmpdir(), "trade-offs-"));
afterAll(() => rmSync(folder, { recursive: true }));

const write = (text: string) => writeFileSync(path.join(folder, tradeOffsFile), text);
const complaints = (...args: Parameters<typeof tradeOffFindings>) =>
  findingLines(tradeOffFindings(...args));

it("accepts a lab without trade-offs, and plain texts in a course of one language", () => {
  expect(tradeOffFindings({ folder: path.join(folder, "none") }, locales)).toEqual([]);
  write("question: 用数组还是链表？\nreference: 参考实现用数组。\n");
  expect(complaints({ folder }, ["zh"])).toEqual([]);
});

it("asks for the second solution's text, and for missing translations", () => {
  write("question: { en: Why?, zh: 为什么？ }\nreference: { en: Because. }\n");
  expect(complaints({ folder, alternative: {} }, locales)).toEqual([
    expect.stringMatching(/^✗ .* under `alternative`/),
    expect.stringMatching(/^! .* for reference in/),
  ]);
});

it.each([
  ["", "must be a mapping with question, reference"],
  ["question: Why?\nreference: { en: '' }\n", ":2: reference.en: must not be empty"],
  ["question: Why?\nreference: So.\nalternate: Or so.\n", ':3: the file: has no field "alternate"'],
  ["question: Why?\nreference: `a.ts` does it.\n", `${tradeOffsFile}:2: a value that begins with`],
])("says what is wrong with the file %j", (text, message) => {
  write(text);
  expect(() => readTradeOffs(folder)).toThrow(message);
});

it("refuses a text that a # cuts short, or points it out if that may be a comment", () => {
  write("question: 1.30\nreference: It fixes #5.\n");
  expect(() => readTradeOffs(folder)).toThrow(/trade-offs.yaml:2: .*text after #/);

  write("question: 1.30\nreference: It fixes # 5.\n");
  expect(readTradeOffs(folder)).toEqual({ question: "1.30", reference: "It fixes" });
  expect(findingLines(yamlFindings({ folder }))).toEqual([
    expect.stringMatching(/^! .*trade-offs.yaml:2: .*text after #/),
  ]);
});
