import { expect, it } from "vitest";
import { gbk } from "@/tests/helpers/gbk";
import { decodeUtf8 } from "./utf8";

const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

it("drops a byte order mark, and keeps everything else", () => {
  expect(decodeUtf8(Buffer.from("\uFEFF队列\r\n\uFFFD\0"), "a.ts")).toBe("队列\r\n\uFFFD\0");
});

it.each([
  ["GBK", gbk("a\n\n// 队列"), 3],
  ["UTF-16", utf16("\uFEFFlet a;"), 1],
  ["UTF-16 without a mark", utf16("let a;"), 1],
  ["lines that PowerShell appended", Buffer.concat([Buffer.from("a\n"), utf16("b=1")]), 2],
  ["half a character", Buffer.from("a\n队").subarray(0, -1), 2],
])("refuses %s, and names the line", (_what, bytes, line) => {
  expect(() => decodeUtf8(bytes, "a.ts")).toThrow(`a.ts:${line}: this line is not UTF-8`);
});
