import { expect, test } from "vitest";
import { finding, findingLines } from "./finding";

test("only a failed check in a Chinese course has Chinese advice", () => {
  const findings = [
    finding("ids are unique", "a", "请改名。"),
    finding("it builds", "", "请修正。"),
  ];
  expect(findingLines(findings)).toEqual(["✗ ids are unique: a"]);
  expect(findingLines(findings, true)).toEqual(["✗ ids are unique: a\n    ↳ 请改名。"]);
});
