"use client";
import { fill } from "@/lib/i18n/fill";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { useWorkspace } from "../context";
import { editorPreferences } from "../preferences";
import { useStored } from "../stored";
import { useHistoryKeys, useKeys, useTabKey } from "../use-keyboard";
import { useWords, type WorkspaceWords } from "../words";
import styles from "./dialogs.module.css";

type Row = [keys: string, action: keyof WorkspaceWords["shortcuts"]];

export function ShortcutsDialog() {
  const t = useWords();
  const { dialog, showDialog } = useWorkspace();
  const keys = useKeys();
  const tab = useTabKey();
  const history = useHistoryKeys();
  const [{ editor }] = useStored(editorPreferences);

  const rows: Row[] = [
    [keys("Mod", "S"), "save"],
    [keys("Mod", "Enter"), "run"],
    [keys("Mod", "Shift", "Enter"), "stop"],
    [keys("Shift", "Alt", "V"), "values"],
    [keys("Mod", "P"), "openFile"],
    [history.back, "back"],
    [history.forward, "forward"],
    [keys("Shift", "Alt", "F"), "format"],
    [keys("Mod", "/"), "comment"],
    ["F6", "panes"],
    [keys("Shift", "Alt", "M"), "maximize"],
    [keys("Shift", "Alt", "C"), "collapse"],
    [tab, "tab"],
    ["← → ↑ ↓", "resize"],
    // The plain editor has none of these.
    ...(editor === "monaco"
      ? ([
          ["F12", "definition"],
          [keys("Alt", "F12"), "peek"],
          [keys("Shift", "F12"), "references"],
          ["F8", "problem"],
          ["F1", "palette"],
        ] as Row[])
      : []),
    ["?", "help"],
  ];

  return (
    <Dialog
      title={t.shortcuts.title}
      closeLabel={t.close}
      open={dialog === "shortcuts"}
      onOpenChange={(open) => showDialog(open ? "shortcuts" : undefined)}
    >
      <dl className={styles.keys}>
        {rows.map(([key, what]) => (
          <div key={what}>
            <dt>
              <kbd translate="no">{key}</kbd>
            </dt>
            <dd>{t.shortcuts[what]}</dd>
          </div>
        ))}
      </dl>
      <p className={styles.note}>{fill(t.shortcuts.note, { keys: tab })}</p>
    </Dialog>
  );
}
