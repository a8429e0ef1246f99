import { expect, it } from "vitest";
import { Listeners } from "@/lib/browser/store";
import { scratchFile } from "@/lib/contract/scratch-test";
import { noItems, type WorkItems } from "@/lib/contract/work-items";
import { randomFrom, stream } from "@/lib/sim/random/streams";
import { createFileStore } from "../file-store";
import { bindScratch } from "./bind-scratch";
import { withScratch } from "./with-scratch";

function createItems(): WorkItems {
  const listeners = new Listeners();
  const texts: Record<string, string> = {};
  return {
    state: () => ({ ...noItems, texts }),
    subscribe: listeners.subscribe,
    set(changes) {
      for (const [key, text] of Object.entries(changes)) {
        if (text === null) delete texts[key];
        else texts[key] = text;
      }
      listeners.notify();
    },
    claim() {},
  };
}

it.each([1, 2, 3])("keeps each test's copy apart from the others and the lab (seed %i)", (seed) => {
  const random = randomFrom(() => stream(seed, "walk"));
  const items = createItems();
  const files = createFileStore({ "a.ts": "" }, new Set());
  const editorFiles = withScratch(files);
  const expected: Record<string, string> = {};
  let key = "one";
  let unbind = bindScratch(items, editorFiles, key, `copy of ${key}`);

  for (let step = 0; step < 200; step++) {
    const text = random.pick([`text ${step}`, ""]);
    const action = random.pick(["type", "elsewhere", "reset", "switch", "code"]);
    if (action === "type") editorFiles.edit(scratchFile, (expected[key] = text));
    if (action === "elsewhere") items.set({ [key]: (expected[key] = text) });
    if (action === "code") editorFiles.edit("a.ts", text);
    if (action === "reset") {
      editorFiles.edit(scratchFile, `copy of ${key}`);
      delete expected[key];
    }
    if (action === "switch") {
      unbind();
      key = random.pick(["one", "two"]);
      unbind = bindScratch(items, editorFiles, key, `copy of ${key}`);
    }

    expect(items.state().texts).toEqual(expected);
    expect(editorFiles.get()[scratchFile]).toBe(expected[key] ?? `copy of ${key}`);
    expect(Object.keys(files.draft().files)).toEqual(["a.ts"]);
  }
});
