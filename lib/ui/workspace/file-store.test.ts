import { describe, expect, it, vi } from "vitest";
import { fingerprint } from "@/lib/contract/fingerprint";
import type { DraftText } from "@/lib/contract/work";
import { createFileStore, type FileStore } from "./file-store";

const starter = { "queue.ts": "start", "types.ts": "given" };
const make = () => createFileStore(starter, new Set(["types.ts"]));

describe("a draft of an earlier version of the lab", () => {
  const before = { edited: "old", untouched: "old", renamed: "old", unused: "old", given: "old" };
  const draft = { starter: before, files: { ...before, edited: "1", renamed: "2", given: "3" } };
  const today = { edited: "new", untouched: "new", added: "new", given: "new" };
  const changes = { removed: { renamed: "2", given: "3" }, earlier: { edited: "old" } };
  function opened(text: DraftText, currentHashes: string[] = []): FileStore {
    const store = createFileStore(today, new Set(["given"]), {}, { currentHashes });
    store.open(text);
    return store;
  }

  it("follows the new starter where it is untouched, and keeps all edits through later saves", () => {
    const store = opened(draft);
    expect(store.get()).toEqual({ ...today, edited: "1" });
    store.edit("added", "4");
    expect(opened(store.draft()).changes()).toEqual(changes);
    store.dismissChanges();
    expect(opened(store.draft()).changes()).toEqual({ removed: {}, earlier: {} });
  });

  it("reports no change for another language's starter, or after a reset", () => {
    expect(opened(draft, [fingerprint("old")]).changes().earlier).toEqual({});
    const store = opened(draft);
    store.replace({}, "reset");
    expect(store.changes()).toEqual({ ...changes, earlier: {} });
  });

  it("reports the new starter again when taking it is undone, by the button or in the editor", () => {
    for (const undo of [
      (store: FileStore) => store.undo(),
      (store: FileStore) => store.edit("edited", "1"),
    ]) {
      const store = opened(draft);
      store.replace({}, "reset");
      undo(store);
      expect(store.changes()).toEqual(changes);
      expect(store.replaced()).toBeUndefined();
    }
  });

  it("reports the new starter whenever undo brings the earlier code back", () => {
    const store = opened(draft);
    store.replace({}, "reset");
    store.settle();
    for (const [text, earlier] of [
      ["1", changes.earlier],
      ["new", {}],
      ["new, and edited", {}],
      ["new", {}],
      ["1", changes.earlier],
    ] as const) {
      store.edit("edited", text);
      expect(opened(store.draft()).changes().earlier).toEqual(earlier);
    }
  });

  it("keeps a removed file even if its starter was never recorded", () => {
    const store = opened({ files: { renamed: "2", given: "old" } });
    expect(opened(store.draft()).changes().removed).toEqual({ renamed: "2" });
  });
});

describe("the files of a workspace", () => {
  it("begin as the starter", () => expect(make().get()).toEqual(starter));

  it("take an edit and tell whoever listens", () => {
    const store = make();
    const listener = vi.fn();
    store.subscribe(listener);
    store.edit("queue.ts", "mine");
    expect(store.get()["queue.ts"]).toBe("mine");
    expect(listener).toHaveBeenCalledTimes(1);
  });

  it("leave read-only files as they are, in an edit and in an old draft", () => {
    const store = make();
    store.edit("types.ts", "changed");
    store.replace({ "queue.ts": "mine", "types.ts": "changed", "gone.ts": "x" }, "restore");
    expect(store.get()).toEqual({ "queue.ts": "mine", "types.ts": "given" });
  });

  it("show given files in the reader's language, and keep what is the same for everybody", () => {
    const store = createFileStore(starter, new Set(["types.ts"]), { "types.ts": "已给出" });
    expect([store.shown("types.ts"), store.get()["types.ts"]]).toEqual(["已给出", "given"]);
    store.edit("queue.ts", "mine");
    expect(store.shown("queue.ts")).toBe("mine");
  });

  it("update a file only if the student never edited it", () => {
    const today = '// Adds.\nthrow new Error("not written yet: add");';
    const chinese = '// 添加。\nthrow new Error("尚未实现：add");';
    const reworded = today.replace("Adds.", "What is added.");
    const otherCode = `${today}\nexport const helper = 1;`;
    const given = [chinese, reworded, otherCode].map(fingerprint);
    const store = createFileStore({ "queue.ts": today }, new Set(), {}, { starterHashes: given });
    const opened = (text: string) => store.fit({ "queue.ts": text })["queue.ts"];
    expect([opened(chinese), opened(reworded), opened(otherCode)]).toEqual([today, today, today]);
    expect(opened(`${reworded} // my note`)).toBe(`${reworded} // my note`);
  });

  it("can undo a reset, even after typing", () => {
    const store = make();
    store.edit("queue.ts", "an hour of work");
    store.replace(starter, "reset");
    store.edit("queue.ts", "a few keys");
    store.undo();
    expect(store.get()["queue.ts"]).toBe("an hour of work");
    expect(store.replaced()).toBeUndefined();
  });

  it("keep later work in other files when a reset is undone", () => {
    const store = createFileStore({ a: "start", b: "start" }, new Set());
    store.edit("a", "mine");
    store.replace({}, "reset");
    store.edit("b", "later work");
    store.undo();
    expect(store.get()).toEqual({ a: "mine", b: "later work" });
  });

  it("offer nothing to undo where a replacement changed nothing", () => {
    const store = make();
    store.replace(starter, "reset");
    expect(store.replaced()).toBeUndefined();
  });

  it("keep one line ending, so that a text from elsewhere equals itself", () => {
    const store = make();
    store.edit("queue.ts", "a\r\nb\rc");
    expect(store.get()["queue.ts"]).toBe("a\nb\nc");
  });
});
