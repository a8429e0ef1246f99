"use client";
import { useTranslations } from "next-intl";
import { useEffect } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "./context";
import styles from "./save-notice.module.css";
import { createStored, useStored } from "./stored";

/** Id of the lab that a guest left to sign in, after pressing Submit. */
export const leftToSignIn = createStored("reconcile.left-to-sign-in", "", String);

/** Back from signing in: that has not submitted anything. */
export function SubmitReminder() {
  const t = useTranslations("workspace");
  const { lab, viewer, submission } = useWorkspace();
  const [left, setLeft] = useStored(leftToSignIn);
  const isDue = viewer.signedIn && left === lab.id;
  const isSent = submission.state.phase === "sending";
  useEffect(() => {
    if (isDue && isSent) setLeft("");
  }, [isDue, isSent, setLeft]);
  if (!isDue) return null;
  return (
    <div role="status" className={styles.notice} data-tone="info">
      <span>{t("submit.reminder")}</span>
      <Button size="small" kind="quiet" onClick={() => setLeft("")}>
        {t("close")}
      </Button>
    </div>
  );
}
