import { expect, it } from "vitest";
import { parserMessage } from "./parser-message";

it("translates common syntax errors, and leaves other messages alone", () => {
  expect(parserMessage("'}' expected.", "zh")).toBe("这里缺少“}”。");
  expect(parserMessage("Expression expected.", "zh")).toBe("这里缺少表达式。");
  expect(parserMessage("Cannot find name 'x'.", "zh")).toBe("Cannot find name 'x'.");
  expect(parserMessage("'}' expected.", "en")).toBe("'}' expected.");
});
