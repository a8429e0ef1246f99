"use client";
import { X } from "lucide";
import { useTranslations } from "next-intl";
import { type ReactNode, useEffect, useState } from "react";
import { sameFiles } from "@/lib/contract/report";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "../primitives/icon";
import { useWorkspace } from "./context";
import styles from "./editor-pane.module.css";
import { passedFiles } from "./use-stages";

/**
 * Explains a lab that was passed with other code than the editor's, and offers that code. A student with no draft, who has worked only
 * on the command line, gets their latest submission right away.
 */
export function SubmittedCode(): ReactNode {
  const t = useTranslations("workspace");
  const { files, drafts, submission, stages, replaceFiles } = useWorkspace();
  const [isDismissed, setDismissed] = useState(false);
  const submitted = submission.state.phase === "stored" ? submission.state.files : undefined;
  useEffect(() => {
    if (drafts.isNew && submitted && sameFiles(files.get(), files.fit({})))
      files.replace(submitted, "elsewhere");
  }, [drafts.isNew, submitted, files]);

  const passed = passedFiles(submission.state);
  if (!passed || !drafts.loaded || stages.doneElsewhere.size === 0 || isDismissed) return null;
  return (
    <div className={styles.reset} role="status">
      <span>{t("submit.otherCode")}</span>
      <Button size="small" onClick={() => replaceFiles(passed, "restore")}>
        {t("submit.loadCode")}
      </Button>
      <Button
        size="small"
        kind="quiet"
        iconOnly
        aria-label={t("close")}
        onClick={() => setDismissed(true)}
      >
        <Icon of={X} />
      </Button>
    </div>
  );
}
