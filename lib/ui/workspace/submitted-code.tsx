"use client";
import { X } from "lucide";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { sameFiles } from "@/lib/contract/report";
import { sameProgram } from "@/lib/contract/stage-code";
import { computeStatus } from "@/lib/contract/stage-status";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "../primitives/icon";
import { useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./editor-pane.module.css";
import { useExperiment } from "./experiment/use-experiment";

/**
 * Explains stages that were passed with other code than the editor's, and offers that code. A student with no draft, who has worked only
 * on the command line, gets their latest submission right away.
 */
export function SubmittedCode(): ReactNode {
  const t = useWords();
  const { lab, files, drafts, submission, stages, replaceFiles } = useWorkspace();
  const { begun } = useExperiment();
  const [isDismissed, setDismissed] = useState(false);
  const submitted = submission.state.phase === "stored" ? submission.state.files : undefined;
  useEffect(() => {
    if (drafts.isNew && submitted && sameFiles(files.get(), files.fit({})))
      files.replace(submitted, "elsewhere");
  }, [drafts.isNew, submitted, files]);

  const { grade, doneElsewhere, evidence } = stages;
  const gradedFiles = grade?.files;
  // Edits after the grade has arrived are no reason to offer the submitted code.
  const openedWith = useMemo(
    () => drafts.loaded && gradedFiles && files.get(),
    [drafts.loaded, gradedFiles, files],
  );
  if (!grade || !openedWith || isDismissed || sameProgram(files.get(), grade.files)) return null;
  // In an experiment, the code is meant to differ.
  if (begun) return null;
  const inBrowser = computeStatus(
    { stages: lab.groups },
    evidence.filter(({ source }) => source === "browser"),
  );
  const isOtherCode = !drafts.isNew && !sameProgram(openedWith, grade.files);
  const isMissing = (id: string): boolean =>
    doneElsewhere.has(id) || (isOtherCode && !inBrowser.done.includes(id));
  if (!grade.passing.some(isMissing)) return null;
  return (
    <div className={styles.reset} role="status">
      <span>{grade.verdict.isWholeLab ? t.submit.otherCode : t.submit.otherCodeInStages}</span>
      <Button size="small" onClick={() => replaceFiles(grade.files, "restore")}>
        {t.submit.loadCode}
      </Button>
      <Button
        size="small"
        kind="quiet"
        iconOnly
        aria-label={t.close}
        onClick={() => setDismissed(true)}
      >
        <Icon of={X} />
      </Button>
    </div>
  );
}
