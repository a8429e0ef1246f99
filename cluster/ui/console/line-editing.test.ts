import { expect, it } from "vitest";
import { completeLine, editLine, type Line } from "./line-editing";

/** `|` marks the cursor. */
const parse = (marked: string): Line => ({
  text: marked.replace("|", ""),
  cursor: marked.indexOf("|"),
});

function press(keys: string, marked: string) {
  const names = keys.split("+");
  const ctrlKey = names.includes("Ctrl");
  const altKey = names.includes("Alt");
  const metaKey = names.includes("Meta");
  const shiftKey = names.includes("Shift");
  return editLine({ key: names.at(-1)!, ctrlKey, altKey, metaKey, shiftKey }, parse(marked), "old");
}

it.each([
  ["Ctrl+a", "get po|ds", "|get pods", undefined],
  ["Ctrl+e", "get po|ds", "get pods|", undefined],
  ["Alt+b", "get deploy/web |", "get deploy/|web ", undefined],
  ["Alt+f", "get| deploy/web", "get deploy|/web", undefined],
  ["Ctrl+u", "get |pods", "|pods", "get "],
  ["Ctrl+k", "get |pods", "get |", "pods"],
  ["Ctrl+k", "get|", "get|", "old"],
  ["Ctrl+w", "get deploy/web |-w", "get |-w", "deploy/web "],
  ["Alt+Backspace", "get deploy/web|", "get deploy/|", "web"],
  ["Ctrl+y", "a |b", "a old|b", undefined],
])("%s turns %j into %j", (keys, before, after, killed) => {
  expect(press(keys, before)).toEqual({ ...parse(after), killed });
});

it.each(["a", "Meta+a", "Ctrl+Alt+e", "Ctrl+Shift+k", "Ctrl+v"])("leaves %s alone", (keys) => {
  expect(press(keys, "get|")).toBeUndefined();
});

it.each([
  [["pods"], "get pods | -w"],
  [["pods", "podtemplates"], "get pod| -w"],
  [[], "get p| -w"],
])("completes to %j", (candidates, after) => {
  expect(completeLine(parse("get p| -w"), candidates)).toEqual(parse(after));
});

it("knows its keys on a Russian layout, and with a Mac's Option key", () => {
  const none = { ctrlKey: false, altKey: false, metaKey: false, shiftKey: false };
  const line = parse("get pods|");
  expect(editLine({ ...none, key: "ф", code: "KeyA", ctrlKey: true }, line, "")?.cursor).toBe(0);
  expect(editLine({ ...none, key: "∫", code: "KeyB", altKey: true }, line, "")?.cursor).toBe(4);
});
