import { expect, it } from "vitest";
import { thrownMessage } from "./lab-message";

const messages = [
  { en: "revision $1 follows $2", zh: "$2 之后是修订版本 $1" },
  { en: "the operation failed", zh: "操作失败" },
  { en: "$1 is not a map", zh: "$1 不是 map" },
  { en: "error calling $1: $2", zh: "调用 $1 时出错：$2", keep: true as const },
];
const inChinese = (thrown: string) => thrownMessage(thrown, "zh", messages);

it("says a lab's own messages in Chinese, with their values and causes", () => {
  expect(inChinese("Error: revision $& follows 2")).toBe("Error：2 之后是修订版本 $&");
  expect(inChinese("Error: the operation failed: list is not a map: x: y")).toBe(
    "Error：操作失败：list 不是 map：x: y",
  );
});

it("keeps upstream's wording, with the Chinese below it", () => {
  const thrown = "TemplateError: a.yaml:3: error calling keys: string is not a map";
  expect(inChinese(thrown)).toBe(`${thrown}\na.yaml:3：调用 keys 时出错：string 不是 map`);
});

it("leaves English pages, a student's own words and very long texts alone", () => {
  expect(thrownMessage("Error: the operation failed", "en", messages)).toBe(
    "Error: the operation failed",
  );
  for (const thrown of [
    "Error: oops: the operation failed twice",
    `Error: ${"a".repeat(600)} is not a map`,
  ])
    expect(inChinese(thrown)).toBe(thrown);
});

it("still translates what an engine says", () => {
  expect(inChinese("TypeError: f is not a function")).toBe("TypeError：f 不是函数");
});

it("translates each of an exception's causes", () => {
  const thrown =
    "Error: the operation failed\nCaused by (a.ts:2): ReferenceError: x is not defined";
  expect(inChinese(thrown)).toBe("Error：操作失败\n起因（a.ts:2）：ReferenceError：x 未定义");
});
