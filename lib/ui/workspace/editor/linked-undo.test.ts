import { beforeEach, expect, it } from "vitest";
import { createFileStore, type FileStore } from "../file-store";
import { PlainHistories } from "./plain-histories";

const starter = { a: "class Old\n", b: "import Old\n\nend\n" };
const renamed = { a: "class New\n", b: "import New\n\nend\n" };
let files: FileStore;
let histories: PlainHistories;
beforeEach(() => {
  files = createFileStore(starter, new Set());
  histories = new PlainHistories(files);
});

/** Changes files one by one, as a rename does, and lets the action end. */
async function act(texts: Record<string, string>) {
  for (const [path, text] of Object.entries(texts)) files.edit(path, text);
  await Promise.resolve();
}
function step(path: string, direction: "undo" | "redo") {
  histories.takeStep(path, direction);
  return files.get();
}

it("undoes and redoes an action in all of its files, from any of them", async () => {
  await act({ b: "typed" });
  await act(renamed);
  expect(step("a", "undo")).toEqual({ ...starter, b: "typed" });
  expect(step("b", "redo")).toEqual(renamed);
  expect(step("b", "undo")).toEqual({ ...starter, b: "typed" });
  expect(step("b", "undo")).toEqual(starter);
  expect(step("b", "undo")).toEqual(starter);
});

it("undoes another device's changes together", () => {
  files.open({ files: renamed });
  expect(step("a", "undo")).toEqual(starter);
});

it("keeps what was typed in another file since", async () => {
  await act(renamed);
  await act({ b: `${renamed.b}more\n` });
  expect(step("a", "undo")).toEqual({ ...starter, b: `${starter.b}more\n` });
  expect(step("b", "undo")).toEqual({ ...renamed, b: `${renamed.b}more\n` });
});

it("leaves a file alone that was edited in the same place", async () => {
  await act(renamed);
  await act({ b: "import Mine\n\nend\n" });
  expect(step("a", "undo")).toEqual({ ...starter, b: "import Mine\n\nend\n" });
});

it("undoes the action in a file where a letter was typed and deleted since", async () => {
  await act(renamed);
  await act({ b: `${renamed.b}x` });
  await act({ b: renamed.b });
  expect(step("a", "undo")).toEqual(starter);
});

it("does not take a change of one file for an earlier action", async () => {
  await act(renamed);
  step("a", "undo");
  await act({ a: renamed.a });
  step("a", "undo");
  expect(step("a", "redo")).toEqual({ ...starter, a: renamed.a });
});
