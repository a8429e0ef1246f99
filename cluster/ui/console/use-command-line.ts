import { useRef, type KeyboardEvent, type RefObject } from "react";
import { copyText } from "@/lib/browser/copy-text";
import { endOfInput } from "@/lib/contract/recording";
import { commandsIn, isUnfinished } from "@/lib/contract/command-splitter/commands";
import { isComposing } from "@/lib/ui/primitives/composing";
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import { useUndo } from "@/lib/ui/workspace/editor/use-undo";
import { useIsMac } from "@/lib/ui/workspace/use-keyboard";
import { completeLine, editLine, type Line } from "./line-editing";
import type { ConsoleStore } from "../store/store";
import type { Screen } from "./screen";
import { styleOutput } from "./styled-output";
import { useKeptText } from "./use-kept-text";

/** Keys that keep their meaning while the output has the focus. */
const outputKeys = /^(Tab|Escape|Shift|Control|Alt|Meta|Insert|Arrow\w+|Page(Up|Down)|F\d+)$/;

/** The terminal's command line and its keys, which work whether the line or the output has the focus. */
export function useCommandLine(store: ConsoleStore, screen: RefObject<Screen | undefined>) {
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useKeptText(store, "command");
  const undo = useUndo(field, text, setText);
  const mac = useIsMac();
  /** How many commands back the line is, and the text that was left at each such position. */
  const recalled = useRef({ back: 0, drafts: new Map<number, string>() });
  /** The text that was cut last, which Ctrl+Y inserts. */
  const killed = useRef("");
  const lastKey = useRef("");

  const read = (): Line => ({
    text: field.current?.value ?? "",
    cursor: field.current?.selectionEnd ?? 0,
  });

  function write(text: string, cursor = text.length): void {
    if (!field.current) return;
    field.current.value = text;
    field.current.setSelectionRange(cursor, cursor);
    setText(text);
  }

  function insert(added: string): void {
    const input = field.current;
    if (!input) return;
    input.focus();
    input.setRangeText(added, input.selectionStart, input.selectionEnd, "end");
    setText(input.value);
  }

  function clear(): void {
    recalled.current = { back: 0, drafts: new Map() };
    write("");
    screen.current?.terminal.clearSelection();
    screen.current?.terminal.scrollToBottom();
  }

  /** A program in a container gets the text as it is. If it is a shell, it asks for the rest of a command itself. */
  const isInContainer = (): boolean => store.state().status?.prompt !== undefined;

  function submit(): void {
    const { text } = read();
    if (!isInContainer() && isUnfinished(text)) return write(`${text}\n`);
    const lines = isInContainer() ? [text] : commandsIn(text);
    clear();
    store.run(lines.length > 0 ? lines : [""]);
  }

  /** Moves through the history. @param step 1 for an older command, -1 for a newer one */
  function recall(step: number): void {
    const { history } = store;
    const recallState = recalled.current;
    recallState.drafts.set(recallState.back, read().text);
    recallState.back = Math.max(0, Math.min(history.length, recallState.back + step));
    write(recallState.drafts.get(recallState.back) ?? history.at(-recallState.back) ?? "");
  }

  async function complete(line: Line): Promise<void> {
    const candidates = await store.complete(line.text.slice(0, line.cursor));
    if (read().text !== line.text) return;
    const { text, cursor } = completeLine(line, candidates);
    if (text !== line.text) write(text, cursor);
    else if (candidates.length > 0)
      screen.current?.terminal.writeln(styleOutput("remark", candidates.slice(0, 60).join("  ")));
  }

  function selection(): string {
    const { value = "", selectionStart, selectionEnd } = field.current ?? {};
    const isLineFocused = document.activeElement === field.current;
    return (
      (isLineFocused && value.slice(selectionStart, selectionEnd)) ||
      (screen.current?.selectedText() ?? "")
    );
  }

  /** Ctrl+C copies if there is a selection, and otherwise interrupts. On a Mac, Cmd+C copies and Ctrl+C always interrupts. */
  function copyOrInterrupt({ ctrlKey, shiftKey }: KeyboardEvent): void {
    const selected = selection();
    if (ctrlKey && !shiftKey && (mac || !selected)) {
      store.interrupt(read().text);
      clear();
      field.current?.focus();
    } else if (selected) {
      void copyText(selected);
      // So that the next Ctrl+C interrupts.
      if (ctrlKey && !shiftKey) screen.current?.terminal.clearSelection();
    }
  }

  /** Returns whether the key was handled. */
  function handle(event: KeyboardEvent, previousKey: string): boolean {
    const { ctrlKey, metaKey, shiftKey } = event;
    const key = shiftKey ? event.key : shortcutKey(event);
    const line = read();
    const edit = editLine(event, line, killed.current);
    if (edit) {
      killed.current = edit.killed ?? killed.current;
      write(edit.text, edit.cursor);
    } else if ((ctrlKey && key === "l") || (metaKey && key === "k"))
      screen.current?.terminal.clear();
    else if (ctrlKey && key === "d" && line.text === "" && isInContainer())
      store.send({ type: "run", lines: [endOfInput], isFast: false });
    else if (key === "PageUp" || key === "PageDown")
      screen.current?.terminal.scrollPages(key === "PageUp" ? -1 : 1);
    else if (shiftKey || ctrlKey || metaKey) return false;
    else if (key === "Enter") submit();
    else if (key === "Tab" && line.text !== "" && previousKey !== "Escape") void complete(line);
    else if (key === "ArrowUp" && !line.text.slice(0, line.cursor).includes("\n")) recall(1);
    else if (key === "ArrowDown" && !line.text.slice(line.cursor).includes("\n")) recall(-1);
    else if (key === "Home")
      write(line.text, line.text.slice(0, line.cursor).lastIndexOf("\n") + 1);
    else if (key === "End") write(line.text, `${line.text}\n`.indexOf("\n", line.cursor));
    else return false;
    return true;
  }

  function onKeyDown(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey, target } = event;
    if (target !== field.current) {
      if (outputKeys.test(key)) return;
    } else if (isComposing(event)) return;
    const previousKey = lastKey.current;
    lastKey.current = key;
    if ((ctrlKey || metaKey) && !altKey && shortcutKey(event) === "c") {
      event.preventDefault();
      return copyOrInterrupt(event);
    }
    // The browser types or pastes into whatever has the focus after this event.
    field.current?.focus();
    if (handle(event, previousKey)) event.preventDefault();
    else undo.onKeyDown(event);
  }

  /** Finishes the last word of the line, or adds one. */
  function addWord(word: string): void {
    write(read().text.replace(/\S*$/, () => `${word} `));
  }

  return {
    field,
    text,
    onChange: undo.onChange,
    onKeyDown,
    insert,
    submit,
    recall,
    addWord,
    complete: () => void complete(read()),
  };
}

export type CommandLine = ReturnType<typeof useCommandLine>;
