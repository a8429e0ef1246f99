/** Decides which keys belong to the lecture, and which to the control that has the focus. */
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";

export type Command =
  | "next"
  | "back"
  | "nextScreen"
  | "previousScreen"
  | "first"
  | "last"
  | "leave"
  | "fullScreen"
  | "start"
  | "blank"
  | "enlarge";

const commands: Readonly<Record<string, Command>> = {
  ArrowRight: "next",
  ArrowDown: "next",
  PageDown: "next",
  " ": "next",
  ArrowLeft: "back",
  ArrowUp: "back",
  PageUp: "back",
  Home: "first",
  End: "last",
  Escape: "leave",
};

/** These keys also type a character. A clicker's blank button sends a period or a B. */
const characters: Readonly<Record<string, Command>> = {
  f: "fullScreen",
  b: "blank",
  ".": "blank",
  z: "enlarge",
};

const withShift: Readonly<Record<string, Command>> = {
  ArrowRight: "nextScreen",
  ArrowLeft: "previousScreen",
  " ": "back",
};

export const textFields = "textarea, input:not([type=radio], [type=checkbox], [type=range])";
/** These controls have no other keys than the arrows. */
const arrowControls =
  "input, select, [role=slider], [role=tab], [role=radio], [role=combobox], video, audio";

/** @param isTabbing whether the focus was last moved with Tab, as someone without a mouse does */
export function commandOf(event: KeyboardEvent, isTabbing: boolean): Command | undefined {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
  // A clicker's start button sends F5, with or without Shift. The browser would reload the page.
  if (key === "F5") return "start";
  const typed = characters[shortcutKey(event)];
  const command = typed ?? (event.shiftKey ? withShift : commands)[key];
  if (!(target instanceof Element)) return command;
  if (command === "blank" && target.closest("[data-mermaid]")) return command;
  // The lecture must not move on behind a dialog.
  if (target.closest("dialog, [role=dialog], [role=listbox]")) return;
  // A clicker sends these two keys, and must work wherever else the focus is.
  if (key === "PageDown" || key === "PageUp") return command;
  // Escape closes a definition, and lets Tab leave an exercise's editor.
  if (key === "Escape") {
    return document.querySelector(":popover-open, [data-exercise] textarea:focus")
      ? undefined
      : command;
  }
  // An empty answer has no text in which a cursor could move.
  const isEmptyAnswer = target instanceof HTMLInputElement && target.value === "" && !typed;
  if (target.matches(textFields)) return isEmptyAnswer ? command : undefined;
  if (!isTabbing) return command;
  if (key === " " && target.matches(`button, summary, ${arrowControls}`)) return;
  const needsArrow = /Up|Down/.test(key) || (key.startsWith("Arrow") && target.role === "tab");
  return needsArrow && target.matches(arrowControls) ? undefined : command;
}
