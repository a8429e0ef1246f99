import { describe, expect, it } from "vitest";
import { commandOf, keyNames } from "./use-keyboard";

const press = (
  key: string,
  part: Partial<Record<"ctrlKey" | "metaKey" | "shiftKey" | "altKey", boolean>> = {},
  code = "",
) => ({
  key,
  code,
  ctrlKey: false,
  metaKey: false,
  shiftKey: false,
  altKey: false,
  isComposing: false,
  keyCode: 0,
  ...part,
});

describe("keys", () => {
  it("run with Ctrl+Enter, on a Mac with ⌘+Enter, and stop with Shift", () => {
    expect(commandOf(press("Enter", { ctrlKey: true }), true, false)).toBe("run");
    expect(commandOf(press("Enter", { metaKey: true }), true, true)).toBe("run");
    expect(commandOf(press("Enter", { ctrlKey: true, shiftKey: true }), true, false)).toBe("stop");
    expect(commandOf(press("Enter"), true, false)).toBeUndefined();
  });

  it("undo the code's last change, unless a field has the focus", () => {
    expect(commandOf(press("z", { ctrlKey: true }), false, false)).toBe("undo");
    expect(commandOf(press("z", { metaKey: true, shiftKey: true }), false, true)).toBe("redo");
    expect(commandOf(press("z", { ctrlKey: true }), true, false)).toBeUndefined();
  });

  it("switch what Tab does with Ctrl+M, on a Mac with Ctrl+Shift+M", () => {
    expect(commandOf(press("m", { ctrlKey: true }, "KeyM"), true, false)).toBe("toggle-tab");
    expect(commandOf(press("M", { ctrlKey: true, shiftKey: true }, "KeyM"), true, true)).toBe(
      "toggle-tab",
    );
    expect(commandOf(press("m", { metaKey: true }, "KeyM"), true, true)).toBeUndefined();
  });

  it("leave the browser's key for its developer tools to the browser", () => {
    const tools = "developer-tools";
    expect(commandOf(press("I", { ctrlKey: true, shiftKey: true }), true, false)).toBe(tools);
    expect(commandOf(press("ˆ", { metaKey: true, altKey: true }, "KeyI"), true, true)).toBe(tools);
    expect(commandOf(press("i", { ctrlKey: true }), true, false)).toBeUndefined();
  });

  it("save with Ctrl+S or ⌘S, with Caps Lock on and with any layout", () => {
    expect(commandOf(press("s", { ctrlKey: true }, "KeyS"), true, false)).toBe("save");
    expect(commandOf(press("S", { metaKey: true }, "KeyS"), true, true)).toBe("save");
    expect(commandOf(press("ы", { ctrlKey: true }, "KeyS"), true, false)).toBe("save");
    // Dvorak: S is where others have the semicolon, and O where they have S.
    expect(commandOf(press("s", { ctrlKey: true }, "Semicolon"), true, false)).toBe("save");
    expect(commandOf(press("o", { ctrlKey: true }, "KeyS"), true, false)).toBeUndefined();
    // AltGr+S writes a letter in Polish; on a Mac, Ctrl+S is not the key that saves.
    expect(
      commandOf(press("ś", { ctrlKey: true, altKey: true }, "KeyS"), true, false),
    ).toBeUndefined();
    expect(commandOf(press("s", { ctrlKey: true }, "KeyS"), true, true)).toBeUndefined();
  });

  it("follow a layout that moves the signs", () => {
    // French has a comma in the place of M, and German has the hyphen in the place of the slash.
    expect(commandOf(press(",", { ctrlKey: true }, "KeyM"), true, false)).toBeUndefined();
    expect(commandOf(press("-", { ctrlKey: true }, "Slash"), true, true)).toBe("back");
    expect(commandOf(press("_", { ctrlKey: true, shiftKey: true }, "Slash"), true, true)).toBe(
      "forward",
    );
  });

  it("belong to the input method while it composes", () => {
    expect(
      commandOf({ ...press("Enter", { ctrlKey: true }), isComposing: true }, true, false),
    ).toBeUndefined();
    expect(commandOf({ ...press("?"), keyCode: 229 }, false, false)).toBeUndefined();
  });

  it("are written as they are on the keyboard", () => {
    expect(keyNames(false, "Mod", "Shift", "Enter")).toBe("Ctrl+Shift+Enter");
    expect(keyNames(true, "Mod", "Shift", "Enter")).toBe("⇧⌘↩");
    expect(keyNames(true, "Shift", "Alt", "F")).toBe("⌥⇧F");
  });

  it("never take a question mark that somebody is typing", () => {
    expect(commandOf(press("?", { shiftKey: true }), true, false)).toBeUndefined();
    expect(commandOf(press("?", { shiftKey: true }), false, false)).toBe("help");
  });
});
