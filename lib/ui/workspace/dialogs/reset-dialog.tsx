"use client";
import { useState } from "react";
import { fillCount } from "@/lib/i18n/fill-count";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { useFiles, useWorkspace } from "../context";
import { linesOnlyIn } from "../versions";
import { useWords } from "../words";
import styles from "./versions.module.css";

/** Asks which files go back to the starting code. */
export function ResetDialog() {
  const t = useWords().reset;
  const { dialog, showDialog } = useWorkspace();
  return (
    <Dialog
      title={t.title}
      description={t.lead}
      closeLabel={t.dismiss}
      open={dialog === "reset"}
      onOpenChange={(open) => showDialog(open ? "reset" : undefined)}
    >
      <Choice />
    </Dialog>
  );
}

/** This is mounted each time the dialog opens, which resets the selection. */
function Choice() {
  const t = useWords().reset;
  const { lab, files, isReadonly, activePath, replaceFiles, showDialog } = useWorkspace();
  const currentFiles = useFiles(files);

  const editableFiles = lab.files
    .filter(({ path }) => !isReadonly(path))
    .map(({ path }) => {
      const text = currentFiles[path] ?? "";
      const starterText = lab.starter[path] ?? "";
      return {
        path,
        changed: text !== starterText,
        lines: Math.max(linesOnlyIn(text, starterText), linesOnlyIn(starterText, text)),
      };
    });
  const changed = editableFiles.filter((file) => file.changed).map(({ path }) => path);
  const [chosen, choose] = useState<readonly string[]>(
    changed.includes(activePath) ? [activePath] : changed.slice(0, 1),
  );

  const reset = () => {
    replaceFiles(
      Object.fromEntries(chosen.map((path) => [path, lab.starter[path] ?? ""])),
      "reset",
    );
    showDialog(undefined);
  };

  return (
    <>
      <fieldset className={styles.files}>
        <legend>{t.files}</legend>
        {editableFiles.map((file) => (
          <label key={file.path} className={styles.file} data-off={!file.changed}>
            <input
              type="checkbox"
              checked={chosen.includes(file.path)}
              disabled={!file.changed}
              onChange={(event) =>
                choose(
                  event.target.checked
                    ? [...chosen, file.path]
                    : chosen.filter((path) => path !== file.path),
                )
              }
            />
            <code translate="no">{file.path}</code>
            <span className={styles.detail}>
              {file.changed ? fillCount(t.changed, file.lines) : t.unchanged}
            </span>
          </label>
        ))}
      </fieldset>
      <div className={styles.actions}>
        <DialogClose render={<Button kind="quiet">{t.cancel}</Button>} />
        <Button kind="primary" disabled={chosen.length === 0} onClick={reset}>
          {fillCount(t.confirm, chosen.length)}
        </Button>
      </div>
    </>
  );
}
