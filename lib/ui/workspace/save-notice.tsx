"use client";
import { Download } from "lucide";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "./context";
import { download } from "./download";
import { useLocale, useWords } from "./words";
import styles from "./save-notice.module.css";
import { useDraftStatus } from "./use-drafts";

/**
 * Explains why the code is not saved as expected. It never interrupts typing, and stays until the
 * problem is over.
 */
export function SaveNotice() {
  const t = useWords().save;
  const locale = useLocale();
  const { services, viewer, showDialog } = useWorkspace();
  const status = useDraftStatus(services.drafts);
  if (status.conflict) {
    return (
      <div role="alert" className={styles.notice}>
        <span>{status.conflict.isFromGuest ? t.guestConflictHelp : t.conflictHelp}</span>
        <Button size="small" onClick={() => showDialog("conflict")}>
          {t.choose}
        </Button>
      </div>
    );
  }
  if (status.state === "failed") {
    return (
      <div role="alert" className={styles.notice}>
        <span>{t.problem[status.problem ?? "refused"]}</span>
        <Downloads />
      </div>
    );
  }
  if (status.link === "signed-out") {
    return (
      <div role="alert" className={styles.notice}>
        <span>{t.linkHelp["signed-out"]}</span>
        <LinkButton size="small" href={viewer.signInHref}>
          {t.signIn}
        </LinkButton>
      </div>
    );
  }
  if (status.link === "refused") {
    return (
      <div role="alert" className={styles.notice}>
        <span>
          {t.linkHelp.refused} {status.reason?.[locale]}
        </span>
      </div>
    );
  }
  return null;
}

/** A download button for each editable file. It needs neither the server nor storage. */
function Downloads() {
  const t = useWords().save;
  const { lab, files, isReadonly } = useWorkspace();
  return (
    <span className={styles.downloads}>
      {lab.files
        .filter(({ path }) => !isReadonly(path))
        .map(({ path }) => (
          <Button
            key={path}
            size="small"
            aria-label={fill(t.download, { file: path })}
            onClick={() => download(path, files.get()[path] ?? "")}
          >
            <Icon of={Download} /> {path}
          </Button>
        ))}
    </span>
  );
}
