import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/goals";
import { type Status, StatusMark } from "../primitives/status-mark";

/** An assignment's status in the gradebook. */
export interface ShownStatus {
  readonly mark: Status;
  readonly status: string;
}

interface Props extends ShownStatus {
  readonly locale: Locale;
  readonly isUnsubmitted: boolean;
}

/** "Complete, but not submitted" replaces "To do" and "Started", but never hides "Overdue". */
export function AssignmentStatus({ locale, mark, status, isUnsubmitted }: Props): ReactNode {
  if (!isUnsubmitted) return <StatusMark status={mark}>{status}</StatusMark>;

  return (
    <StatusMark status="warning" wrap>
      {messages[locale].unsubmitted}
      {mark === "failed" && ` · ${status}`}
    </StatusMark>
  );
}
