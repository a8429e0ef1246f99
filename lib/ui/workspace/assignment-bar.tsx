"use client";
import { useLocale } from "next-intl";
import type { ReactNode } from "react";
import { Link } from "@/lib/ui/primitives/link";
import { AssignmentStatus } from "@/lib/ui/progress/assignment-status";
import styles from "./assignment-bar.module.css";
import { useWorkspace } from "./context";
import type { LabAssignments } from "./types";

/** For a student whose class has assigned this lab: when it is due, what counts, and comments. */
export function AssignmentBar(): ReactNode {
  const { assignments, stages } = useWorkspace();
  const current = stages.unsubmitted[0] ?? stages.goal.assignment?.id;
  const items = assignments?.items ?? [];
  const first = items.find(({ id }) => id === current) ?? items[0];
  if (!assignments || !first) return null;

  const others = items.filter((item) => item !== first);
  const { comments } = assignments;
  return (
    <aside aria-label={assignments.label} className={styles.bar}>
      <Line item={first}>{comments && <Link href={comments.href}>{comments.text}</Link>}</Line>
      {others.length > 0 && (
        <details>
          <summary>{assignments.more}</summary>
          {others.map((item) => (
            <Line key={item.id} item={item} />
          ))}
        </details>
      )}
    </aside>
  );
}

function Line({ item, children }: { item: LabAssignments["items"][number]; children?: ReactNode }) {
  const locale = useLocale() === "zh" ? "zh" : "en";
  const isUnsubmitted = useWorkspace().stages.unsubmitted.includes(item.id);
  return (
    <p>
      <Link href={item.href}>{item.className}</Link>
      <AssignmentStatus
        locale={locale}
        mark={item.mark}
        status={item.status}
        isUnsubmitted={isUnsubmitted}
      />
      <span>{item.facts}</span>
      {item.reminder && <strong>{item.reminder}</strong>}
      {children}
    </p>
  );
}
