import { expect, it } from "vitest";
import { decodeFile } from "./decode";

const hex = (bytes: string) => Buffer.from(bytes, "hex");

it.each([
  ["UTF-8", "isn’t \uFFFD\uFFFD", Buffer.from("\uFEFFisn’t \uFFFD\uFFFD")],
  ["UTF-8", "BM25 \x1b[32mranks\x1b[0m", Buffer.from("BM25 \x1b[32mranks\x1b[0m")],
  ["UTF-8", "", Buffer.from("")],
  ["UTF-16BE", "# 线程", Buffer.from("\uFEFF# 线程", "utf16le").swap16()],
  ["UTF-16LE", "# 线程", Buffer.from("\uFEFF# 线程", "utf16le")],
  ["UTF-16BE", "name,id\nAda,1", Buffer.from("name,id\nAda,1", "utf16le").swap16()],
  ["GB18030", "张伟", hex("d5c5ceb0")],
  ["Big5", "id,name\n1,陳偉", Buffer.concat([Buffer.from("id,name\n1,"), hex("b3afb0b6")])],
  ["Big5", "作業系統", hex("a740b77ea874b2ce")],
  ["Windows-1252", "“Müller” – €5", Buffer.from("\x93M\xfcller\x94 \x96 \x805", "latin1")],
])("reads %s: %s", (encoding, text, bytes) => {
  expect(decodeFile(bytes)).toEqual({ encoding, text });
});

it("reads UTF-8 that follows a long stretch of English", () => {
  const text = `${"Ada\n".repeat(60_000)}张伟`;
  expect(decodeFile(Buffer.from(text))?.text.slice(-2)).toBe("张伟");
});

it("takes no binary file for text", () => {
  expect(
    decodeFile(hex("89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c489")),
  ).toBeUndefined();
});
