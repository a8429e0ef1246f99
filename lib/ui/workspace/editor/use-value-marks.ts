"use client";
import type * as monaco from "monaco-editor";
import { useEffect, useEffectEvent } from "react";
import styles from "@/lib/ui/values/line-marks.module.css";
import { useWorkspace } from "../context";
import { useLineMarks } from "../values/use-line-marks";
import { useValueWords } from "../values/use-value-words";
import { uriOf } from "./models";
import type { MonacoApi } from "./themes";

/** Shows the selected test's marks in Monaco, and lets its margin and its cursor pick a line. */
export function useValueMarks(
  api: MonacoApi,
  editor: monaco.editor.IStandaloneCodeEditor | null,
  path: string,
): void {
  const { lines, picked, pick, onCursor } = useLineMarks(path);
  const { marks: failures } = useWorkspace();
  const words = useValueWords();

  useEffect(() => {
    const decorations: monaco.editor.IModelDeltaDecoration[] = [];
    const add = (
      line: number,
      options: monaco.editor.IModelDecorationOptions,
      start = 0,
      end = 0,
    ): void => {
      decorations.push({ range: new api.Range(line, start + 1, line, end + 1), options });
    };

    for (const [line, { visits, unreached }] of lines) {
      for (const [start, end] of unreached) {
        add(
          line,
          { className: styles.unreached, hoverMessage: { value: words.neverRan } },
          start,
          end,
        );
      }
      const hasFailureGlyph = failures.some((at) => at.file === path && at.line === line);
      if (visits === undefined || hasFailureGlyph) continue;
      add(line, {
        glyphMarginClassName: visits > 0 ? styles.ranGlyph : styles.missedGlyph,
        glyphMarginHoverMessage: { value: visits > 0 ? words.pickToSee(visits) : words.neverRan },
      });
    }
    if (picked)
      add(picked, { isWholeLine: true, className: styles.picked, marginClassName: styles.picked });

    const model = api.editor.getModel(uriOf(api, path));
    if (!model) return;
    const ids = model.deltaDecorations([], decorations);

    return () => {
      if (!model.isDisposed()) model.deltaDecorations(ids, []);
    };
  }, [api, path, lines, picked, failures, words]);

  // A click on a number would also select its line, and move the cursor to the next one.
  const canPick = pick !== undefined;
  useEffect(() => editor?.updateOptions({ selectOnLineNumbers: !canPick }), [editor, canPick]);

  const onPointerUp = useEffectEvent(({ clientX, clientY, button }: PointerEvent) => {
    const { type, position } = editor?.getTargetAtClientPoint(clientX, clientY) ?? {};
    const { GUTTER_GLYPH_MARGIN, GUTTER_LINE_NUMBERS } = api.editor.MouseTargetType;
    const isInMargin = type === GUTTER_GLYPH_MARGIN || type === GUTTER_LINE_NUMBERS;
    if (!pick || !position || !isInMargin || button !== 0) return;
    editor?.setPosition(position);
    pick(position.lineNumber);
  });
  const onMove = useEffectEvent(
    ({ position, reason }: monaco.editor.ICursorPositionChangedEvent) => {
      if (reason === api.editor.CursorChangeReason.Explicit) onCursor(position.lineNumber);
    },
  );

  useEffect(() => {
    if (!editor) return;
    const moves = editor.onDidChangeCursorPosition((event) => onMove(event));
    const stopTaps = listenForTaps(editor.getContainerDomNode(), (event) => onPointerUp(event));
    return () => {
      moves.dispose();
      stopTaps();
    };
  }, [editor]);
}

/** A pointer that has moved more pixels than this is scrolling or selecting. */
const tapDistance = 8;

/** Monaco reports no touch in its margin, and prevents the click that would follow one. */
function listenForTaps(element: HTMLElement, onTap: (event: PointerEvent) => void): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  let down: PointerEvent | undefined;
  const onUp = (up: PointerEvent): void => {
    if (down && Math.hypot(up.x - down.x, up.y - down.y) <= tapDistance) onTap(up);
  };
  element.addEventListener("pointerdown", (event) => (down = event), options);
  element.addEventListener("pointerup", onUp, options);
  return () => listening.abort();
}
