"use client";
import { ArrowRight, CloudUpload, Play, Square } from "lucide";
import { useTranslations } from "next-intl";
import { isStaticSite } from "@/lib/browser/site-url";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "./context";
import { PassedDialog } from "./dialogs/passed-dialog";
import { MoreMenu } from "./more-menu";
import { SaveMark } from "./save-mark";
import { SeeItRun } from "./see-it-run";
import { useKeys } from "./use-keyboard";
import styles from "./workspace.module.css";
import { Icon } from "../primitives/icon";

/** The lab's title, its save status, and the Run and Submit buttons. */
export function Header() {
  const t = useTranslations("workspace");
  const { lab, say, run, submit, submission, position, trackStep, stages, next } = useWorkspace();
  const keys = useKeys();
  const running = run.state.phase === "running";
  const sending = submission.state.phase === "sending";
  return (
    <header className={styles.header}>
      <div className={styles.heading}>
        <h1 className={styles.title}>{say(lab.title)}</h1>
        {position}
      </div>
      <SaveMark />
      <div className={styles.actions}>
        {/* The results offer it too, but only until the student works on. */}
        {trackStep?.isDone && !stages.toSubmit && next && (
          <LinkButton size="small" className={styles.next} href={next.href} title={next.label}>
            {next.finished ? next.label : t("stage.nextStep")} <Icon of={ArrowRight} />
          </LinkButton>
        )}
        <PassedDialog />
        <SeeItRun />
        <Button
          size="small"
          kind="primary"
          className={styles.run}
          onClick={() => (running ? run.stop() : run.start())}
          title={
            running ? keys("Mod", "Shift", "Enter") : t("run.help", { keys: keys("Mod", "Enter") })
          }
          aria-keyshortcuts={running ? "Control+Shift+Enter" : "Control+Enter"}
        >
          {running ? <Icon of={Square} /> : <Icon of={Play} />}{" "}
          {running ? t("run.stop") : t("run.run")}
        </Button>
        {!isStaticSite() && (
          <Button
            size="small"
            className={styles.submit}
            busy={sending}
            title={t("submit.help")}
            onClick={submit}
          >
            {!sending && <Icon of={CloudUpload} />} {t("submit.submit")}
          </Button>
        )}
        <MoreMenu />
      </div>
    </header>
  );
}
