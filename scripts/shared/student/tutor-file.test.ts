import { lstatSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeEach, expect, it } from "vitest";
import { writeTutorFile } from "./tutor-file";

const title = { en: "Build a queue", zh: "实现队列" };
let folder: string;
const file = () => path.join(folder, "AGENTS.md");
const read = () => readFileSync(file(), "utf8");
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "reconcile tutor "));
  return () => rmSync(folder, { recursive: true });
});

it("follows the student's language, also after git has changed the line endings", () => {
  expect(writeTutorFile(folder, title, "en")).toBe(true);
  expect(read()).toContain('"Build a queue"');
  expect(read()).not.toMatch(/\p{Script=Han}/u);
  writeFileSync(file(), read().replaceAll("\n", "\r\n"));
  expect(writeTutorFile(folder, title, "zh")).toBe(true);
  expect(read()).toContain("“实现队列”");
});

it("keeps a file that the student has edited or emptied", () => {
  writeTutorFile(folder, title, "en");
  for (const text of [`${read()}\nI know Go, so compare with it.\n`, ""]) {
    writeFileSync(file(), text);
    expect(writeTutorFile(folder, title, "en")).toBe(false);
    expect(read()).toBe(text);
  }
});

// Windows needs special rights for symbolic links.
it.skipIf(process.platform === "win32")("keeps a symbolic link whose target is missing", () => {
  symlinkSync("notes.md", file());
  expect(writeTutorFile(folder, title, "en")).toBe(false);
  expect(lstatSync(file()).isSymbolicLink()).toBe(true);
});
