import type { ReactNode } from "react";
import { type StatusColumns, statusOf } from "@/lib/classes/model/entry-status";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as matches from "@/lib/i18n/messages/class-matches";
import * as messages from "@/lib/i18n/messages/classes";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import type { ClassPage } from "./open-page";

interface Props {
  page: Pick<ClassPage, "locale" | "time">;
  student: StatusColumns;
}

function explainStatus({ page: { locale, time }, student }: Props): string | undefined {
  switch (statusOf(student)) {
    case "account-deleted":
      return messages[locale].people.keptNotice(time(student.accountDeletedAt!));
    case "left":
      return grades[locale].left.notice(time(student.leftAt!));
    case "unconfirmed":
      return matches[locale].ofRecord;
    default:
      return undefined;
  }
}

/** Says why a student's record may lack work or scores. */
export function EntryNotices(props: Props): ReactNode {
  const text = explainStatus(props);
  if (!text) return null;

  return (
    <Notice tone={statusOf(props.student) === "left" ? "warn" : "info"} className={styles.block}>
      {text}
    </Notice>
  );
}
