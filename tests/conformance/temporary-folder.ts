import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach } from "vitest";
import { adapters } from "./adapters";
import { pending } from "./pending";
import { runFolder, summary } from "./run-folder";

/** Gives each test of the calling suite an empty folder to write cases into and run. */
export function temporaryFolder() {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), "conformance-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const pathOf = (...names: string[]): string => path.join(folder, ...names);
  return {
    pathOf,
    write: (file: string, ...cases: object[]): void =>
      writeFileSync(pathOf(file), JSON.stringify({ cases })),
    async run() {
      const results = await runFolder(folder, { adapters, pending });
      return { results, ...summary(results) };
    },
  };
}
