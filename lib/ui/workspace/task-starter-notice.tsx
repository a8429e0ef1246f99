"use client";
import { type ReactNode, useSyncExternalStore } from "react";
import { listOutdatedFiles } from "@/lib/contract/stage-code";
import { fill } from "@/lib/i18n/fill";
import { Button } from "../primitives/button";
import { Notice } from "../primitives/notice";
import { useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./guide.module.css";

/** Warns above a stage's task if the student began a file that it needs from an earlier starter. */
export function TaskStarterNotice(): ReactNode {
  const t = useWords().starter;
  const { lab, files, stages, taskPage, showDialog, showPane } = useWorkspace();
  const listNames = () =>
    listOutdatedFiles(lab, files.get(), files.changes().earlier, taskPage).join(", ");
  const names = useSyncExternalStore(files.subscribe, listNames, listNames);
  const isToDo = lab.groups.some(({ id }) => id === taskPage) && !stages.done.has(taskPage);
  if (!isToDo || names === "") return null;
  function compare(): void {
    showPane("editor");
    showDialog("starter");
  }
  return (
    <Notice tone="warn" role="note" className={styles.starterNotice}>
      <p>{fill(t.taskMayDiffer, { files: names })}</p>
      <Button size="small" onClick={compare}>
        {t.compareOrReplace}
      </Button>
    </Notice>
  );
}
