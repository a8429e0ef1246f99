"use client";
import { fill } from "@/lib/i18n/fill";
import { useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./editor-pane.module.css";
import { editorPreferences } from "./preferences";
import { useStored } from "./stored";
import { useHasKeyboard, useKeys, useTabKey } from "./use-keyboard";
import { useCurrentInspector } from "./values/use-line-marks";
import { useValueWords } from "./values/use-value-words";

/** Explains the Tab key. It is always in view where there is a keyboard, so that the editor never traps the focus. */
export function EditorStatus() {
  const t = useWords();
  const { format, saveNote, toggleTab, isReadonly, activePath, values } = useWorkspace();
  const [{ editor, tabLeaves }] = useStored(editorPreferences);
  const keys = useTabKey();
  const hasKeyboard = useHasKeyboard();
  const nameKeys = useKeys();
  const formatKeys = nameKeys("Shift", "Alt", "F");
  const valueKeys = nameKeys("Shift", "Alt", "V");
  const words = useValueWords();
  const hasValues = useCurrentInspector() !== undefined && !isReadonly(activePath);
  return (
    <div className={styles.status}>
      {hasValues && (
        <button type="button" onClick={values.showAtCursor} aria-keyshortcuts="Shift+Alt+V">
          {words.atCursor} {hasKeyboard && <kbd translate="no">{valueKeys}</kbd>}
        </button>
      )}
      {isReadonly(activePath) ? (
        <span>{t.edit.readonlyNote}</span>
      ) : (
        <button type="button" onClick={format} title={formatKeys} aria-keyshortcuts="Shift+Alt+F">
          {t.tools.format}
        </button>
      )}
      {saveNote && <span>{saveNote}</span>}
      {hasKeyboard && (
        <button type="button" onClick={toggleTab} title={fill(t.edit.tabToggle, { keys })}>
          {tabLeaves[editor] ? t.edit.tabMoves : t.edit.tabIndents} <kbd translate="no">{keys}</kbd>
        </button>
      )}
    </div>
  );
}
