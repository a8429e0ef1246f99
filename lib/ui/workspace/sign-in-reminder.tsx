"use client";
import { useState } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "./context";
import styles from "./save-notice.module.css";
import { useWords } from "./words";

/** After a session has ended with the browser, the starter code would look like lost work. */
export function SignInReminder() {
  const { save, submit } = useWords();
  const { viewer } = useWorkspace();
  const [isClosed, setClosed] = useState(false);
  if (!viewer.hasHiddenWork || isClosed) return null;
  return (
    <div role="note" className={styles.notice} data-tone="info">
      <span>{save.signedOut}</span>
      <span className={styles.downloads}>
        <LinkButton size="small" href={viewer.signInHref}>
          {save.signIn}
        </LinkButton>
        <Button size="small" kind="quiet" onClick={() => setClosed(true)}>
          {submit.notNow}
        </Button>
      </span>
    </div>
  );
}
