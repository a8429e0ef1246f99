import { expect, it } from "vitest";
import { type KeyPress, shortcutKey } from "./shortcut-key";

it.each<[string, Pick<KeyPress, "key"> & Partial<KeyPress>, string]>([
  ["Caps Lock", { key: "Z", code: "KeyZ" }, "z"],
  ["a named key", { key: "Enter", code: "Enter" }, "Enter"],
  ["German, which swaps Y and Z", { key: "z", code: "KeyY" }, "z"],
  ["French, with a comma in the place of M", { key: ",", code: "KeyM" }, ","],
  ["Russian", { key: "я", code: "KeyZ", keyCode: 90 }, "z"],
  ["Greek, without a key code", { key: "ζ", code: "KeyZ" }, "z"],
  ["Arabic, whose B types two letters", { key: "لا", code: "KeyB" }, "b"],
  ["a Russian letter in the place of a sign", { key: "ю", code: "Period", keyCode: 190 }, "."],
  ["Arabic's question mark", { key: "؟", code: "Slash", shiftKey: true }, "?"],
  ["Option on a Mac with Dvorak", { key: "Ï", code: "KeyY", keyCode: 70, altKey: true }, "f"],
  ["a dead key with Option", { key: "Dead", code: "KeyI", altKey: true }, "i"],
  ["AltGr on Windows", { key: "ł", code: "KeyK", keyCode: 75, ctrlKey: true, altKey: true }, "ł"],
])("names the key of a shortcut: %s", (_, press, expected) => {
  expect(shortcutKey({ ctrlKey: false, altKey: false, ...press })).toBe(expected);
});
