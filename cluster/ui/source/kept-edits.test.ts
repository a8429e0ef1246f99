import { afterEach, expect, it, vi } from "vitest";
import { createFileStore } from "@/lib/ui/workspace/file-store";
import { memoryItems } from "@/tests/helpers/memory-items";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { keepEdits } from "./kept-edits";

afterEach(() => void vi.unstubAllGlobals());

it("takes over the edits of earlier releases, stores only edited files, and shows them in every tab", () => {
  const original = { "a.ts": "a", "b.ts": "b", "c.ts": "c" };
  vi.stubGlobal("localStorage", memoryStorage());
  localStorage.setItem(
    "reconcile-source/entry/queue",
    JSON.stringify({ ...original, "a.ts": "old" }),
  );
  const items = memoryItems();
  function open() {
    const files = createFileStore(original, new Set());
    keepEdits(items, "entry", "queue", files);
    return files;
  }
  const first = open();
  const second = open();
  first.edit("b.ts", "new");
  expect(second.get()).toEqual({ "a.ts": "old", "b.ts": "new", "c.ts": "c" });
  expect(items.state().texts).toEqual({
    "source/entry/queue/a.ts": "old",
    "source/entry/queue/b.ts": "new",
  });
  second.replace(original, "reset");
  expect([first.get(), open().get()]).toEqual([original, original]);
});
