"use client";
import { useEffect, useEffectEvent, useImperativeHandle, useLayoutEffect, useRef } from "react";
import { isComposing } from "@/lib/ui/primitives/composing";
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import { useFiles } from "../context";
import type { EditorFiles } from "../file-store";
import { isCommentKey, useIsMac } from "../use-keyboard";
import { changesBetween } from "./changes";
import { openHistories, type PlainHistories } from "./plain-histories";
import {
  continueIndent,
  type Edited,
  indent,
  offsetOf,
  positionOf,
  shift,
  toggleComment,
} from "./plain-text";
import { historyInput, historyKey, stepKind } from "./text-history";
import type { Direction, EditorHandle } from "./types";
import { writeText } from "./write-text";

interface PlainFileProps extends Pick<
  React.ComponentProps<"textarea">,
  "hidden" | "className" | "style" | "aria-describedby"
> {
  readonly files: EditorFiles;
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
  const histories = useRef<PlainHistories>(undefined);
  // A file is read-only until the stored code has arrived, so undo does not reach back before that.
  useEffect(() => {
    histories.current = readonly ? undefined : openHistories(files);
  }, [files, readonly]);
  const closeStep = (): void => histories.current?.get(path)?.close();

  const onHistory = useEffectEvent(undoOrRedo);

  useLayoutEffect(() => {
    const field = area.current;
    if (!field) return;
    field.value = files.shown(path);
    const onBeforeInput = (event: InputEvent) => {
      const direction = historyInput(event);
      if (!direction) return;
      event.preventDefault();
      onHistory(direction);
    };
    // React does not expose this event.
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
      writeText(field, text);
    };
    write();
    const sizeObserver = new ResizeObserver(write);
    sizeObserver.observe(field);
    return () => sizeObserver.disconnect();
  }, [text, covered]);

  function storeEdit(edited: Edited, kind?: string): void {
    histories.current?.get(path)?.record(edited, kind);
    files.edit(path, edited.text);
  }

  function undoOrRedo(direction: Direction): void {
    const field = area.current;
    if (!field) return;
    histories.current?.takeStep(path, direction);
    const restored = files.shown(path);
    // The cursor goes to the change. If there are several, as after formatting, it stays at its word.
    const [change, another] = changesBetween(field.value, restored);
    if (!change) return;
    const end = change.from + change.text.length;
    writeText(field, restored, another ? undefined : { start: end, end });
  }

  useImperativeHandle(ref, () => ({
    focus: () => area.current?.focus(),
    undoOrRedo(direction) {
      area.current?.focus();
      undoOrRedo(direction);
    },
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
  }));

  function onKeyDown(event: React.KeyboardEvent<HTMLTextAreaElement>): void {
    if (readonly || isComposing(event)) return;
    const field = event.currentTarget;
    const historyCommand = historyKey(event, mac);
    if (historyCommand) {
      event.preventDefault();
      undoOrRedo(historyCommand);
      return;
    }
    const hasSelection = field.selectionStart !== field.selectionEnd;
    if (hasSelection || /^(Arrow|Home|End|Page)/.test(event.key)) closeStep();
    const edited = keyEdit(event, mac, tabLeaves, [
      field.value,
      field.selectionStart,
      field.selectionEnd,
    ]);
    if (!edited) return;
    event.preventDefault();
    writeText(field, edited.text, edited);
    storeEdit(edited);
  }

  function onChange({ target: field, nativeEvent }: React.ChangeEvent<HTMLTextAreaElement>): void {
    const typed = { text: field.value, start: field.selectionStart, end: field.selectionEnd };
    const isNewLine = (nativeEvent as InputEvent).inputType === "insertLineBreak";
    const edited = isNewLine ? continueIndent(typed.text, typed.start) : typed;
    if (edited.text !== typed.text) writeText(field, edited.text, edited);
    storeEdit(edited, stepKind(nativeEvent));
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
      onChange={onChange}
      onMouseDown={closeStep}
      onSelect={({ currentTarget: field }) =>
        onCursor?.(positionOf(field.value, field.selectionStart).line)
      }
      onKeyDown={onKeyDown}
      onCompositionStart={() => {
        composing.current = true;
        closeStep();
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
