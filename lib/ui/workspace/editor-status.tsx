"use client";
import { useTranslations } from "next-intl";
import { useWorkspace } from "./context";
import styles from "./editor-pane.module.css";
import { editorPreferences } from "./preferences";
import { useStored } from "./stored";
import { useHasKeyboard, useKeys, useTabKey } from "./use-keyboard";

/** Explains the Tab key. It is always in view where there is a keyboard, so that the editor never traps the focus. */
export function EditorStatus() {
  const t = useTranslations("workspace");
  const { format, saveNote, toggleTab, isReadonly, activePath } = useWorkspace();
  const [{ editor, tabLeaves }] = useStored(editorPreferences);
  const keys = useTabKey();
  const hasKeyboard = useHasKeyboard();
  const formatKeys = useKeys()("Shift", "Alt", "F");
  return (
    <div className={styles.status}>
      {isReadonly(activePath) ? (
        <span>{t("edit.readonlyNote")}</span>
      ) : (
        <button type="button" onClick={format} title={formatKeys} aria-keyshortcuts="Shift+Alt+F">
          {t("tools.format")}
        </button>
      )}
      {saveNote && <span>{saveNote}</span>}
      {hasKeyboard && (
        <button type="button" onClick={toggleTab} title={t("edit.tabToggle", { keys })}>
          {tabLeaves[editor] ? t("edit.tabMoves") : t("edit.tabIndents")}{" "}
          <kbd translate="no">{keys}</kbd>
        </button>
      )}
    </div>
  );
}
