import { expect, it } from "vitest";
import { parserMessage } from "./parser-message";

it("translates common errors, and leaves other messages alone", () => {
  expect(parserMessage("'}' expected.", "zh")).toBe("这里缺少“}”。");
  expect(parserMessage("Expression expected.", "zh")).toBe("这里缺少表达式。");
  expect(parserMessage("Unknown keyword or identifier. Did you mean 'const'?", "zh")).toBe(
    "无法识别这个词。是不是想写“const”？",
  );
  expect(parserMessage("Duplicate identifier 'x'.", "zh")).toBe("Duplicate identifier 'x'.");
  expect(parserMessage("'}' expected.", "en")).toBe("'}' expected.");
});
