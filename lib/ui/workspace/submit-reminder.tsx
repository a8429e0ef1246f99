"use client";
import { useEffect } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./save-notice.module.css";
import { createStored, useStored } from "./stored";

/** Id of the lab that a guest left to sign in, after pressing Submit. */
export const leftToSignIn = createStored("reconcile.left-to-sign-in", "", String);

/** Reminds a student who has just signed in that their code is not submitted yet. */
export function SubmitReminder() {
  const t = useWords();
  const { lab, viewer, submission } = useWorkspace();
  const [leftLabId, setLeftLabId] = useStored(leftToSignIn);
  const isDue = viewer.signedIn && leftLabId === lab.id;
  const isSent = submission.state.phase === "sending";
  useEffect(() => {
    if (isDue && isSent) setLeftLabId("");
  }, [isDue, isSent, setLeftLabId]);
  if (!isDue) return null;
  return (
    <div role="status" className={styles.notice} data-tone="info">
      <span>{t.submit.reminder}</span>
      <Button size="small" kind="quiet" onClick={() => setLeftLabId("")}>
        {t.close}
      </Button>
    </div>
  );
}
