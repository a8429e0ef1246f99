"use client";
import { useTranslations } from "next-intl";
import { type ReactNode, useSyncExternalStore } from "react";
import { listStageFiles } from "@/lib/contract/stage-code";
import { Button } from "../primitives/button";
import { Notice } from "../primitives/notice";
import { useWorkspace } from "./context";
import styles from "./guide.module.css";

/** Warns above a stage's task if the student began one of its files from an earlier starter. */
export function TaskStarterNotice(): ReactNode {
  const t = useTranslations("workspace.starter");
  const { lab, files, stages, taskPage, showDialog, showPane } = useWorkspace();
  const { earlier } = useSyncExternalStore(files.subscribe, files.changes, files.changes);
  const isToDo = lab.groups.some(({ id }) => id === taskPage) && !stages.done.has(taskPage);
  const paths = isToDo ? listStageFiles(lab, taskPage).filter((path) => path in earlier) : [];
  if (paths.length === 0) return null;
  function compare(): void {
    showPane("editor");
    showDialog("starter");
  }
  return (
    <Notice tone="warn" role="note" className={styles.starterNotice}>
      <p>{t("taskMayDiffer", { files: paths.join(", ") })}</p>
      <Button size="small" onClick={compare}>
        {t("compareOrReplace")}
      </Button>
    </Notice>
  );
}
