import { appendFileSync, cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { root } from "../built-labs";
import { PartsFolder } from "./parts-folder";

it("follows edits, and keeps the last good version while a file doesn't compile", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "parts-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lab = path.join(folder, "workqueue");
  cpSync(path.join(root, "labs/workqueue/solution"), lab, { recursive: true });
  const parts = new PartsFolder(folder, "en");
  const changed = { changed: ["workqueue"], problems: [] };
  expect(parts.refresh()).toEqual(changed);

  appendFileSync(path.join(lab, "queue.ts"), 'export const edit = "second version";\n');
  expect(parts.refresh()).toEqual(changed);
  appendFileSync(path.join(lab, "queue.ts"), "const = ;\n");
  expect(parts.refresh()).toEqual({
    changed: [],
    problems: [expect.stringMatching(/queue\.ts:\d+: /)],
  });
  expect(parts.refresh()).toEqual({ changed: [], problems: [] });
  expect(JSON.stringify(parts.replacements)).toContain("second version");

  rmSync(lab, { recursive: true });
  expect(parts.refresh()).toEqual(changed);
  expect(parts.replacements).toEqual({});
});

it("leaves out the unwritten files of a lab that is only begun", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "parts-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lab = path.join(folder, "workqueue");
  cpSync(path.join(root, "labs/workqueue/starter"), lab, { recursive: true });
  const parts = new PartsFolder(folder, "en");
  parts.refresh();
  expect(Object.keys(parts.replacements)).toEqual([]);

  cpSync(path.join(root, "labs/workqueue/solution/queue.ts"), path.join(lab, "queue.ts"));
  appendFileSync(path.join(lab, "delaying.ts"), "export const begun = true;\n");
  parts.refresh();
  expect(parts.describe()).toBe("workqueue (queue.ts)");

  // A finished lab may keep a stub that its design never calls.
  cpSync(path.join(root, "labs/workqueue/solution"), lab, { recursive: true });
  const stub = 'export function unused() { throw new Error("not written yet: Queue.add"); }';
  appendFileSync(path.join(lab, "queue.ts"), stub);
  parts.refresh();
  expect(parts.describe()).toBe("workqueue");
});
