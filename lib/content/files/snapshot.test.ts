import type * as NodeFs from "node:fs";
import { readFileSync, statSync, type Stats } from "node:fs";
import path from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { temporaryProject } from "../testing/temporary-project";
import { FileSnapshot } from "./snapshot";

vi.mock("node:fs", async (original) => {
  const fs = await original<typeof NodeFs>();
  return { ...fs, readFileSync: vi.fn(fs.readFileSync), statSync: vi.fn(fs.statSync) };
});
afterEach(() => {
  vi.useRealTimers();
  vi.resetAllMocks();
});

test("a second save is noticed even if it leaves the size and the timestamps as they are", () => {
  const { root, write } = temporaryProject({ a: "one" });
  const file = path.join(root, "a");
  const stats: Stats = statSync(file);
  vi.setSystemTime(stats.mtimeMs + 1000);
  vi.mocked(statSync).mockReturnValue(stats);
  const snapshot = new FileSnapshot(file);
  write({ a: "two" });
  vi.setSystemTime(stats.mtimeMs + 60_000);
  expect(snapshot.isCurrent()).toBe(false);
});

test("an older file is read again only when its metadata changes", () => {
  const { root, write } = temporaryProject({ a: "one" });
  vi.setSystemTime(Date.now() + 3_600_000);
  const snapshot = new FileSnapshot(path.join(root, "a"));
  vi.mocked(readFileSync).mockClear();
  expect(snapshot.isCurrent()).toBe(true);
  expect(readFileSync).not.toHaveBeenCalled();
  write({ a: "three" });
  expect(snapshot.isCurrent()).toBe(false);
});
