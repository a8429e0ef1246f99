"use client";
import { useSyncExternalStore } from "react";
import { historyKey } from "./editor/text-history";
import { useMediaQuery } from "./use-media-query";
import { isComposing } from "@/lib/ui/primitives/composing";
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";

const subscribeToNothing = () => () => {};

/** Whether the reader's keyboard has a command key. False until hydration is over. */
export function useIsMac(): boolean {
  return useSyncExternalStore(
    subscribeToNothing,
    () => /Mac|iPhone|iPad/.test(navigator.platform),
    () => false,
  );
}

/** False on phones and tablets, where keyboard hints would only take up room. A narrow window may be a zoomed laptop. */
export function useHasKeyboard(): boolean {
  return !useMediaQuery("(pointer: coarse)");
}

/** How a Mac writes its keys, in the order in which it does. */
const macNames = { Ctrl: "⌃", Alt: "⌥", Shift: "⇧", Mod: "⌘", Enter: "↩" };

/** Keys as they are written on the reader's keyboard: `keys("Mod", "Enter")` is Ctrl+Enter, or ⌘↩. */
export function keyNames(mac: boolean, ...names: readonly string[]): string {
  if (!mac) return names.map((name) => (name === "Mod" ? "Ctrl" : name)).join("+");
  const symbols = Object.entries(macNames).flatMap(([name, symbol]) =>
    names.includes(name) ? [symbol] : [],
  );
  return [...symbols, ...names.filter((name) => !(name in macNames))].join("");
}

export function useKeys(): (...names: string[]) => string {
  const mac = useIsMac();
  return (...names) => keyNames(mac, ...names);
}

/** The key that switches what Tab does. On a Mac, Ctrl+M is taken: it means Enter. */
export function useTabKey(): string {
  const mac = useIsMac();
  return mac ? keyNames(mac, "Ctrl", "Shift", "M") : keyNames(mac, "Ctrl", "M");
}

/** VS Code's keys for going back and forward. On a Mac, Alt and an arrow key move by a word. */
export function useHistoryKeys(): { readonly back: string; readonly forward: string } {
  return useIsMac() ? { back: "⌃-", forward: "⌃⇧-" } : { back: "Alt+←", forward: "Alt+→" };
}

/** The browser's keys for its developer tools. F12 opens them too, but in the editor it goes to a definition. */
export function useDeveloperToolsKey(): string {
  const mac = useIsMac();
  return keyNames(mac, "Mod", mac ? "Alt" : "Shift", "I");
}

export type Command =
  | "open-file"
  | "back"
  | "forward"
  | "save"
  | "run"
  | "stop"
  | "values"
  | "format"
  | "undo"
  | "redo"
  | "toggle-tab"
  | "next-pane"
  | "previous-pane"
  | "maximize-pane"
  | "collapse-pane"
  | "developer-tools"
  | "help";

type Press = Pick<
  KeyboardEvent,
  "key" | "code" | "ctrlKey" | "metaKey" | "shiftKey" | "altKey" | "isComposing" | "keyCode"
>;

/** The `keyCode` of the key that has the slash on a US keyboard. */
export const slashKeyCode = 191;

/** Ctrl+/ or ⌘/. Many layouts need Shift for the slash. Russian has a period in its US place, and that key counts too. */
export function isCommentKey(event: Press, mac: boolean): boolean {
  if (event.altKey || !(mac ? event.metaKey : event.ctrlKey)) return false;
  const key = shortcutKey(event);
  return key === "/" || (key === "." && event.keyCode === slashKeyCode);
}

/** The command a key press means, or nothing. `typing` tells whether it would write into a field. */
export function commandOf(event: Press, typing: boolean, mac: boolean): Command | undefined {
  if (isComposing(event)) return undefined;
  const key = shortcutKey(event);
  const mod = mac ? event.metaKey : event.ctrlKey;
  // People press this out of habit, and the browser would offer to save the web page.
  if (key === "s" && mod && !event.shiftKey && !event.altKey) return "save";
  if (key === "Enter" && mod && !event.altKey) return event.shiftKey ? "stop" : "run";
  if (key === "p" && mod && !event.shiftKey && !event.altKey) return "open-file";
  if (mac && ["-", "_"].includes(key) && event.ctrlKey && !event.metaKey && !event.altKey)
    return event.shiftKey ? "forward" : "back";
  if (!mac && event.altKey && !mod && !event.shiftKey && /^Arrow(Left|Right)$/.test(key))
    return key === "ArrowLeft" ? "back" : "forward";
  if (key === "F6" && !mod && !event.altKey) return event.shiftKey ? "previous-pane" : "next-pane";
  if (key === "v" && event.altKey && event.shiftKey && !mod) return "values";
  if (key === "f" && event.altKey && event.shiftKey && !mod) return "format";
  if (key === "m" && event.altKey && event.shiftKey && !mod) return "maximize-pane";
  if (key === "c" && event.altKey && event.shiftKey && !mod) return "collapse-pane";
  if (key === "i" && mod && (mac ? event.altKey : event.shiftKey)) return "developer-tools";
  if (key === "m" && event.ctrlKey && event.shiftKey === mac && !event.altKey && !event.metaKey)
    return "toggle-tab";
  if (key === "?" && !typing && !mod && !event.altKey) return "help";
  // A field has its own undo. After a button such as Format, these keys are meant for the code.
  return typing ? undefined : historyKey(event, mac);
}

export function isTypingTarget(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable ||
      ["INPUT", "TEXTAREA", "SELECT"].includes(target.tagName) ||
      target.closest(".monaco-editor") !== null)
  );
}
