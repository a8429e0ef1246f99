"use client";
import { useEffect, useEffectEvent, useImperativeHandle, useLayoutEffect, useRef } from "react";
import { isComposing } from "@/lib/ui/primitives/composing";
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import { useFiles } from "../context";
import type { FileStore } from "../file-store";
import { isCommentKey, useIsMac } from "../use-keyboard";
import { type Edited, indent, offsetOf, positionOf, shift, toggleComment } from "./plain-text";
import { historyKey, stepKind, TextHistory } from "./text-history";
import type { EditorHandle } from "./types";
import { writeText } from "./write-text";

interface PlainFileProps extends Pick<
  React.ComponentProps<"textarea">,
  "hidden" | "className" | "style" | "aria-describedby"
> {
  readonly files: FileStore;
  readonly path: string;
  readonly label: string;
  readonly readonly: boolean;
  /** Whether Tab moves the focus instead of indenting. */
  readonly tabLeaves: boolean;
  /** A dialog is in front. */
  readonly covered?: boolean;
  readonly onCursor?: ((line: number) => void) | undefined;
  /** Returns a line's distance from the top in pixels, where lines may wrap. */
  readonly findLineTop?: (line: number) => number | undefined;
  readonly ref?: React.Ref<EditorHandle>;
}

/** One file in a text area, which holds its own text: React would put the cursor at the end whenever a text comes from outside. */
export function PlainFile({
  files,
  path,
  label,
  readonly,
  tabLeaves,
  covered = false,
  onCursor,
  findLineTop,
  ref,
  ...rest
}: PlainFileProps) {
  const mac = useIsMac();
  useFiles(files);
  const text = files.shown(path);
  const area = useRef<HTMLTextAreaElement>(null);
  const composing = useRef(false);
  const history = useRef(new TextHistory(""));

  const onHistory = useEffectEvent(undoOrRedo);
  useLayoutEffect(() => {
    const field = area.current;
    if (!field) return;
    field.value = files.shown(path);
    history.current = new TextHistory(field.value);
    const onBeforeInput = (event: InputEvent) => {
      if (event.inputType !== "historyUndo" && event.inputType !== "historyRedo") return;
      event.preventDefault();
      onHistory(event.inputType);
    };
    // React does not expose this event. The browser's Undo menu item and shaking a phone send it.
    field.addEventListener("beforeinput", onBeforeInput);
    return () => field.removeEventListener("beforeinput", onBeforeInput);
  }, [files, path]);
  // An outside change that arrives while the area is hidden or behind a dialog is written when the
  // area is shown again.
  useEffect(() => {
    const field = area.current;
    if (!field || covered) return;
    const write = () => {
      if (field.value === text || field.clientHeight === 0 || composing.current) return;
      // Undo does not reach back before the stored draft, which comes a moment after the page.
      const isDraft = history.current.untouched && !files.replaced();
      const written = writeText(field, text);
      if (isDraft) history.current = new TextHistory(text);
      else history.current.record(written);
    };
    write();
    const sizeObserver = new ResizeObserver(write);
    sizeObserver.observe(field);
    return () => sizeObserver.disconnect();
  }, [text, covered, files]);

  /** Applies an edit to the text area and the store, as if the student had typed it. */
  function edit(edited: Edited): void {
    if (!area.current) return;
    writeText(area.current, edited.text, edited);
    files.edit(path, edited.text);
  }
  function undoOrRedo(direction: "historyUndo" | "historyRedo"): void {
    const step = direction === "historyUndo" ? history.current.undo() : history.current.redo();
    if (step) edit(step);
  }

  useImperativeHandle(
    ref,
    () => ({
      focus: () => area.current?.focus(),
      cursor: () =>
        area.current ? positionOf(area.current.value, area.current.selectionStart) : undefined,
      reveal(line, column, focus = true) {
        const field = area.current;
        // The opening position arrives late, and must not replace a selection made in the meantime.
        if (!field || (!focus && field.selectionStart !== field.selectionEnd)) return;
        const at = offsetOf(field.value, line, column);
        if (focus) field.focus();
        field.setSelectionRange(at, at);
        const lineHeight = Number.parseFloat(getComputedStyle(field).lineHeight);
        const top = findLineTop?.(line) ?? (line - 1) * lineHeight;
        field.scrollTop = Math.max(0, top - field.clientHeight / 2);
      },
    }),
    [findLineTop],
  );

  function onKeyDown(event: React.KeyboardEvent<HTMLTextAreaElement>): void {
    if (readonly || isComposing(event)) return;
    const field = event.currentTarget;
    const historyCommand = historyKey(event, mac);
    if (historyCommand) {
      event.preventDefault();
      undoOrRedo(historyCommand);
      return;
    }
    if (/^(Arrow|Home|End|Page)/.test(event.key)) history.current.close();
    const edited = keyEdit(event, mac, tabLeaves, [
      field.value,
      field.selectionStart,
      field.selectionEnd,
    ]);
    if (!edited) return;
    event.preventDefault();
    history.current.record(edited);
    edit(edited);
  }

  return (
    <textarea
      ref={area}
      {...rest}
      aria-label={label}
      readOnly={readonly}
      spellCheck={false}
      autoCapitalize="off"
      autoCorrect="off"
      autoComplete="off"
      onChange={(event) => {
        const { value, selectionStart, selectionEnd } = event.target;
        history.current.record(
          { text: value, start: selectionStart, end: selectionEnd },
          stepKind(event.nativeEvent),
        );
        files.edit(path, value);
      }}
      onMouseDown={() => history.current.close()}
      onSelect={({ currentTarget: field }) =>
        onCursor?.(positionOf(field.value, field.selectionStart).line)
      }
      onKeyDown={onKeyDown}
      onCompositionStart={() => {
        composing.current = true;
        history.current.close();
      }}
      onCompositionEnd={() => void (composing.current = false)}
    />
  );
}

/**
 * Returns the edit for Tab, or for a shortcut to comment or indent. A browser would otherwise use
 * some of these keys itself: ⌘[ goes to the previous page.
 */
function keyEdit(
  event: React.KeyboardEvent,
  mac: boolean,
  tabLeaves: boolean,
  at: readonly [text: string, start: number, end: number],
): Edited | undefined {
  if (event.altKey) return undefined;
  const mod = mac ? event.metaKey : event.ctrlKey;
  if (event.key === "Tab" && !event.ctrlKey && !event.metaKey && !tabLeaves)
    return indent(...at, event.shiftKey);
  if (isCommentKey(event.nativeEvent, mac)) return toggleComment(...at);
  const key = shortcutKey(event);
  if (mod && (key === "[" || key === "]")) return shift(...at, key === "[");
  return undefined;
}
