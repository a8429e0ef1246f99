import { expect, it } from "vitest";
import { createFileStore } from "../file-store";
import { stopWatchingRestore, watchRestore } from "./watch-restore";

function restoreOver(text: string) {
  const files = createFileStore({ a: text }, new Set());
  const steps: boolean[] = [];
  files.replace({ a: "passing" }, "restore");
  watchRestore(files, { a: text }, (isUndone) => steps.push(isUndone));
  return { files, steps };
}

it("reports each undo and redo of a restore, and no other edit", () => {
  const { files, steps } = restoreOver("broken");
  files.undo();
  for (const text of ["broken more", "broken", "passing", "passing still", "passing", "broken"])
    files.edit("a", text);
  stopWatchingRestore(files);
  files.edit("a", "passing");
  expect(steps).toEqual([true, false, true]);
});

it("reports nothing if the restore changed nothing", () => {
  const { files, steps } = restoreOver("passing");
  files.edit("a", "typed");
  files.edit("a", "passing");
  expect(steps).toEqual([]);
});
