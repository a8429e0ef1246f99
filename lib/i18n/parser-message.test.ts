import { expect, it } from "vitest";
import { parserMessage } from "./parser-message";

it("translates common errors, and leaves other messages alone", () => {
  expect(parserMessage("'}' expected.", "zh")).toBe("这里缺少“}”。");
  expect(parserMessage("Expression expected.", "zh")).toBe("这里缺少表达式。");
  expect(parserMessage("Cannot find name 'x'. Did you mean 'y'?", "zh")).toBe(
    "找不到名称“x”。是不是想写“y”？",
  );
  expect(parserMessage("Duplicate identifier 'x'.", "zh")).toBe("Duplicate identifier 'x'.");
  expect(parserMessage("'}' expected.", "en")).toBe("'}' expected.");
});
