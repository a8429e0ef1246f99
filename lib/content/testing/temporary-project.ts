import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { onTestFinished } from "vitest";

/** Files by their paths. Null deletes a file. */
export type Edits = Readonly<Record<string, string | Uint8Array | null>>;

/** Writes files into a folder that lasts until the test ends. */
export function temporaryProject(files: Edits): { root: string; write(edits: Edits): void } {
  const root = mkdtempSync(path.join(tmpdir(), "reconcile project "));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  function write(edits: Edits): void {
    for (const [file, content] of Object.entries(edits)) {
      const place = path.join(root, file);
      mkdirSync(path.dirname(place), { recursive: true });
      if (content === null) rmSync(place);
      else writeFileSync(place, content);
    }
  }
  write(files);
  return { root, write };
}
