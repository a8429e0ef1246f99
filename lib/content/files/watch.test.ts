import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { temporaryProject } from "../testing/temporary-project";
import { labsRebuiltFile, WatchedContent } from "./watch";

const lesson = "content/a/en.md";
afterEach(() => void vi.useRealTimers());

/** Content with one open page. */
function watched() {
  const { root, write } = temporaryProject({ [lesson]: "0", "build/labs/a/manifest.json": "{}" });
  const content = new WatchedContent(root);
  content.refresh();
  let onRevision = () => {};
  onTestFinished(content.watch(() => onRevision()));
  const nextRevision = () => new Promise<void>((resolve) => (onRevision = resolve));
  return { root, write, content, nextRevision };
}

test("change events alone report every atomic save, also in a new folder", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const { root, content, nextRevision } = watched();
  for (const file of [lesson, "content/b/c/en.md"]) {
    const place = path.join(root, file);
    mkdirSync(path.dirname(place), { recursive: true });
    for (const text of ["1", "2", "3"]) {
      content.files.file(file);
      writeFileSync(`${place}.tmp`, text);
      renameSync(`${place}.tmp`, place);
      await nextRevision();
      expect(content.files.file(file).text()).toBe(text);
    }
  }
});

test("an edit is found without change events", () => {
  vi.useFakeTimers();
  const { root, content } = watched();
  const { revision } = content;
  content.files.listing("content");
  vi.advanceTimersByTime(5000);
  expect(content.revision).toBe(revision);
  // The test never yields, so no event can arrive.
  rmSync(path.join(root, lesson));
  vi.advanceTimersByTime(1000);
  expect(content.revision).toBe(revision + 1);
});

test("pages hear of a lab's build when it has ended", () => {
  const { write, content } = watched();
  const { revision } = content;
  content.files.file("build/labs/a/manifest.json");
  write({ "build/labs/a/manifest.json": "[]" });
  content.refresh();
  expect(content.revision).toBe(revision);
  write({ [labsRebuiltFile]: "now" });
  content.refresh();
  expect(content.revision).toBe(revision + 1);
});
