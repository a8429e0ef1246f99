import type { ReactNode } from "react";
import { dayMs } from "@/lib/classes/basics/time";
import type { ExamAssignment } from "@/lib/classes/model/assignments";
import * as messages from "@/lib/i18n/messages/class-problem-sets";
import { classNames } from "@/lib/ui/primitives/class-names";
import shared from "../../../_parts/classes.module.css";
import type { ClassPage } from "../../../_parts/open-page";
import styles from "./staff.module.css";

interface Props {
  page: ClassPage;
  assignment: ExamAssignment;
}

/** One section's dates for a problem set. */
export function DatesCard({ page: { t, locale, time }, assignment }: Props): ReactNode {
  const { times, terms } = messages[locale];
  const { section, opensAt, dueAt } = assignment;
  const lateMs = Number(assignment.lateDays) * dayMs;
  return (
    <div className={classNames(shared.card, styles.time)}>
      <h3>{section || times.everyone}</h3>
      <p>
        {t.work.due} {time(dueAt)}
        {opensAt !== null && <small>{`${t.work.opens} ${time(opensAt)}`}</small>}
        {lateMs > 0 && <small>{terms.lateUntil(time(Number(dueAt) + lateMs))}</small>}
      </p>
    </div>
  );
}
