"use client";
import { type ReactNode, useSyncExternalStore } from "react";
import { fill } from "@/lib/i18n/fill";
import { Button } from "../primitives/button";
import { Dialog, DialogClose } from "../primitives/dialog";
import { useWorkspace } from "./context";
import { Comparison } from "./dialogs/comparison";
import { FormerFiles } from "./former-files";
import { useLocale, useWords } from "./words";
import former from "./former-files.module.css";
import styles from "./save-notice.module.css";

/** The button that opened the dialog may be gone. */
function focusEditor(): void {
  requestAnimationFrame(() => document.getElementById("workspace-editor")?.focus());
}

/** Says that the lab has changed under the student's edits, and shows how. */
export function StarterNotice(): ReactNode {
  const t = useWords();
  const locale = useLocale();
  const { lab, files, dialog, showDialog, replaceFiles } = useWorkspace();
  const { removed, earlier } = useSyncExternalStore(files.subscribe, files.changes, files.changes);
  const [removedNames, changedNames] = [removed, earlier].map((each) =>
    Object.keys(each).join(locale === "zh" ? "、" : ", "),
  );
  if (!removedNames && !changedNames) return null;

  function dismiss(): void {
    showDialog(undefined);
    files.dismissChanges();
    focusEditor();
  }

  function takeStarter(path: string): void {
    showDialog(undefined);
    replaceFiles({ [path]: lab.starter[path] ?? "" }, "reset");
    focusEditor();
  }

  return (
    <div className={styles.notice} data-tone="info">
      <span role="status">
        {removedNames && fill(t.starter.removed, { files: removedNames })}{" "}
        {changedNames && fill(t.starter.changed, { files: changedNames })}
      </span>
      <Button size="small" onClick={() => showDialog("starter")}>
        {t.starter.show}
      </Button>
      <Dialog
        wide
        title={t.starter.title}
        description={t.starter.lead}
        closeLabel={t.close}
        open={dialog === "starter"}
        onOpenChange={(open) => showDialog(open ? "starter" : undefined)}
        actions={
          <>
            <Button onClick={dismiss}>
              {removedNames ? t.starter.archive : t.starter.dismiss}
            </Button>
            <DialogClose render={<Button kind="primary">{t.close}</Button>} />
          </>
        }
      >
        {removedNames && (
          <section>
            <h3 className={former.title}>{t.starter.removedTitle}</h3>
            <FormerFiles files={removed} locale={locale} />
          </section>
        )}
        {changedNames && (
          <section>
            <h3 className={former.title}>{t.starter.changedTitle}</h3>
            <p className={former.actions}>
              {Object.keys(earlier).map((path) => (
                <Button key={path} size="small" onClick={() => takeStarter(path)}>
                  {fill(t.starter.take, { file: path })}
                </Button>
              ))}
              {t.starter.takeHelp}
            </p>
            <Comparison
              left={earlier}
              right={lab.starter}
              leftName={t.starter.before}
              rightName={t.starter.now}
              same={t.conflict.same}
            />
          </section>
        )}
      </Dialog>
    </div>
  );
}
