import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as labels from "@/lib/i18n/messages/class-help-labels";
import { Notice } from "@/lib/ui/primitives/notice";
import { CommentText } from "./comment-text";
import styles from "./help.module.css";

interface Props {
  readonly locale: Locale;
  readonly notes: readonly {
    readonly id: string;
    readonly text: string;
    readonly title?: string;
  }[];
}

/** The staff's notes, as students see them. */
export function StaffNotes({ locale, notes }: Props): ReactNode {
  return notes.map(({ id, text, title }) => (
    <Notice
      key={id}
      tone="info"
      role="note"
      title={[labels[locale].note, title].filter(Boolean).join(" · ")}
      className={styles.note}
    >
      <CommentText text={text} />
    </Notice>
  ));
}
