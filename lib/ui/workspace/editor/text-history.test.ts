import { expect, it } from "vitest";
import { TextHistory } from "./text-history";

/** Types letter by letter at the end of what is there. */
function type(history: TextHistory, before: string, typed: string): string {
  let text = before;
  for (const letter of typed) {
    text += letter;
    history.record({ text, start: text.length, end: text.length }, "insertText");
  }
  return text;
}

it("takes back what was typed word by word, and brings it again", () => {
  const history = new TextHistory("");
  type(history, "", "two words here");
  expect(
    [history.undo(), history.undo(), history.undo(), history.undo()].map((it) => it?.text),
  ).toEqual(["two words ", "two ", "", undefined]);
  expect(
    [history.redo(), history.redo(), history.redo(), history.redo()].map((it) => it?.text),
  ).toEqual(["two ", "two words ", "two words here", undefined]);
});

it("takes back what the page wrote in one step, and letters of another kind apart", () => {
  const history = new TextHistory("a");
  const typed = type(history, "a", "bc");
  history.record({ text: "formatted", start: 0, end: 0 });
  history.record({ text: "formatte", start: 8, end: 8 }, "deleteContentBackward");
  history.record({ text: "formatt", start: 7, end: 7 }, "deleteContentBackward");
  expect([history.undo(), history.undo(), history.undo()].map((it) => it?.text)).toEqual([
    "formatted",
    typed,
    "a",
  ]);
});

it("begins a new step where the cursor was moved, and forgets what was taken back once something new is written", () => {
  const history = new TextHistory("");
  const one = type(history, "", "one");
  history.close();
  type(history, one, "two");
  expect(history.undo()?.text).toBe("one");
  type(history, one, "!");
  expect(history.redo()).toBeUndefined();
  expect(history.undo()?.text).toBe("one");
});

it("keeps the newest 500 steps", () => {
  const history = new TextHistory("0");
  for (let i = 1; i <= 600; i++) history.record({ text: String(i), start: 0, end: 0 });
  let last = "";
  for (let step = history.undo(); step; step = history.undo()) last = step.text;
  expect(last).toBe("101");
});
