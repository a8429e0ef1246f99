"use client";
import { CloudUpload, Play, Square } from "lucide";
import { isPracticeBug } from "@/lib/contract/break-it";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { useHasText, useWorkspace } from "./context";
import { MoreMenu, type StageReports } from "./more-menu";
import { lastRun } from "./run-state";
import { SaveMark } from "./save-mark";
import { HeaderShortcut } from "./success/header-shortcut";
import { useKeys } from "./use-keyboard";
import { useWords } from "./words";
import styles from "./workspace.module.css";
import { Icon } from "../primitives/icon";

/** Chooses the page's main action. It follows from the work, so a reload does not change it. */
function useMainAction(): "card" | "submit" | "next" | "run" {
  const { run, files, stages, showsCard, assignments, next } = useWorkspace();
  const hasJudgedCode = useHasText(files, lastRun(run.state)?.files ?? stages.grade?.files ?? {});
  if (stages.unsubmitted.length > 0) return showsCard ? "card" : "submit";
  // The card has the main action, until the student edits the code again.
  if (showsCard) return hasJudgedCode ? "card" : "run";

  const isHandedIn = stages.isSubmitted && stages.grade?.verdict.result === "verified";
  return assignments && isHandedIn && next ? "next" : "run";
}

/** The lab's title, its save status, and the Run and Submit buttons. */
export function Header({ reports }: { readonly reports: StageReports | undefined }) {
  const t = useWords();
  const { lab, say, run, submit, submission, position, copy, canSubmit } = useWorkspace();
  const keys = useKeys();
  const running = run.state.phase === "running";
  const sending = submission.state.phase === "sending";
  const main = useMainAction();
  return (
    <header className={styles.header}>
      <div className={styles.heading}>
        <h1 className={styles.title}>{say(lab.title)}</h1>
        {position}
      </div>
      {!copy && <SaveMark />}
      <div className={styles.actions}>
        {!copy && <HeaderShortcut isMain={main === "next"} />}
        <Button
          size="small"
          kind={main === "run" ? "primary" : "secondary"}
          className={styles.run}
          onClick={() => (running ? run.stop() : run.start())}
          title={
            running
              ? keys("Mod", "Shift", "Enter")
              : fill(t.run.help, { keys: keys("Mod", "Enter") })
          }
          aria-keyshortcuts={running ? "Control+Shift+Enter" : "Control+Enter"}
        >
          {running ? <Icon of={Square} /> : <Icon of={Play} />} {running ? t.run.stop : t.run.run}
        </Button>
        {canSubmit && !isPracticeBug(lab.id) && (
          <Button
            size="small"
            kind={main === "submit" ? "primary" : "secondary"}
            className={styles.submit}
            busy={sending}
            title={t.submit.help}
            onClick={submit}
          >
            {!sending && <Icon of={CloudUpload} />} {t.submit.submit}
          </Button>
        )}
        <MoreMenu reports={reports} />
      </div>
    </header>
  );
}
