import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { LabError } from "./lab-error";
import { readTranslations, translationsFile } from "./translations";

const folder = mkdtempSync(path.join(tmpdir(), "translations-"));
afterAll(() => rmSync(folder, { recursive: true }));

function read(content: string | Buffer) {
  writeFileSync(path.join(folder, translationsFile), content);
  return readTranslations(folder);
}

test("translations are read as Windows saves them, and may be still to write", () => {
  expect(read("\ufeff- en: A queue.\r\n  zh: 队列。\r\n- en: A key.\r\n  zh:\r\n")).toEqual([
    { en: "A queue.", zh: "队列。" },
    { en: "A key.", zh: "" },
  ]);
  expect(read("# Nothing yet.\n")).toEqual([]);
});

test("a message can keep its English", () => {
  expect(read("- en: not found\n  zh: 找不到\n  keep: true\n")).toEqual([
    { en: "not found", zh: "找不到", keep: true },
  ]);
});

test("a file in another encoding is refused with its line", () => {
  expect(() => read(Buffer.from("- en: A queue.\n  zh: \xb6\xd3\xc1\xd0\n", "latin1"))).toThrow(
    /:2: .*as UTF-8/,
  );
});

test.each([
  ["a text that begins with code", "- en: A key.\n  zh: `key` 是键\n", /:2: .*double quotes/],
  ["quotes inside quotes", '- en: A key.\n  zh: "如 "a" 的键"\n', /:2: .*write \\" for/],
  ["a text that is a list", "- en: a\n  zh: 一\n- en: b\n  zh: [二]\n", /:4: .*double quotes/],
  ["a misspelt field", "- en: A key.\n  cn: 键\n", /:2: .*has no field "cn"/],
  ["a `keep` that is a word", "- en: a\n  zh: 一\n  keep: 是\n", /:3: .*must be true or false/],
  ["no list", "A key: 键\n", /:1: .*must be a list/],
])("%s is refused with its line", (_what, content, says) => {
  expect(() => read(content)).toThrow(LabError);
  expect(() => read(content)).toThrow(says);
});
