import type { ReactNode } from "react";
import type { Member } from "@/lib/classes/model/access";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as matches from "@/lib/i18n/messages/class-matches";
import * as messages from "@/lib/i18n/messages/classes";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import type { ClassPage } from "./open-page";

interface Props {
  page: Pick<ClassPage, "locale" | "time">;
  student: Pick<Member, "userId" | "accountDeletedAt" | "leftAt" | "isUnconfirmed">;
}

/** Says why a student's record may lack work or scores. */
export function EntryNotices({ page: { locale, time }, student }: Props): ReactNode {
  return (
    <>
      {!student.userId && student.accountDeletedAt && (
        <Notice tone="info" className={styles.block}>
          {messages[locale].people.keptNotice(time(student.accountDeletedAt))}
        </Notice>
      )}
      {student.userId && student.leftAt && (
        <Notice tone="warn" className={styles.block}>
          {grades[locale].left.notice(time(student.leftAt))}
        </Notice>
      )}
      {student.userId && student.isUnconfirmed && (
        <Notice tone="info" className={styles.block}>
          {matches[locale].ofRecord}
        </Notice>
      )}
    </>
  );
}
