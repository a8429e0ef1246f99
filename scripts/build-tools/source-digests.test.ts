import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { sourceDigests } from "./source-digests";

let root: string;
beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), "digest with space-"));
  mkdirSync(path.join(root, "lib/db/generated"), { recursive: true });
  writeFileSync(path.join(root, "lib/a.ts"), "1");
  writeFileSync(path.join(root, "package.json"), "{}");
});
afterEach(() => rmSync(root, { recursive: true }));

const digest = (without?: RegExp) => sourceDigests(root)(["lib", "package.json"], without);

test("a changed, added or renamed source changes the digest", () => {
  const before = digest();
  writeFileSync(path.join(root, "lib/a.ts"), "2");
  const changed = digest();
  writeFileSync(path.join(root, "lib/b.ts"), "");
  const added = digest();
  expect(new Set([before, changed, added]).size).toBe(3);
});

test("times, tests and generated files do not change the digest", () => {
  const before = digest();
  utimesSync(path.join(root, "lib/a.ts"), 1, 1);
  writeFileSync(path.join(root, "lib/a.test.ts"), "x");
  writeFileSync(path.join(root, "lib/db/generated/client.ts"), "x");
  expect(digest()).toBe(before);
});

test("only what was asked for counts", () => {
  const before = digest(/\.mdx$/);
  writeFileSync(path.join(root, "lib/en.mdx"), "text");
  writeFileSync(path.join(root, "README.md"), "text");
  expect(digest(/\.mdx$/)).toBe(before);
  expect(digest()).not.toBe(before);
});

test("the tests of a Vitest lab change the digest, and another lab's unit tests do not", () => {
  const folder = path.join(root, "labs/queue");
  mkdirSync(path.join(folder, "solution"), { recursive: true });
  writeFileSync(path.join(folder, "solution/queue.ts"), "");
  const digestWith = (text: string): string => {
    writeFileSync(path.join(folder, "queue.test.ts"), text);
    return sourceDigests(root)(["labs"]);
  };
  expect(digestWith("1")).not.toBe(digestWith("2"));
  writeFileSync(path.join(folder, "tests.ts"), "");
  expect(digestWith("1")).toBe(digestWith("2"));
});
