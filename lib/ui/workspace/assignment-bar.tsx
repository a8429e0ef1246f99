"use client";
import type { ReactNode } from "react";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "./assignment-bar.module.css";
import { useWorkspace } from "./context";
import type { LabAssignments } from "./types";

/** For a student whose class has assigned this lab: when it is due, what counts, and comments. */
export function AssignmentBar(): ReactNode {
  const { assignments } = useWorkspace();
  const [first, ...others] = assignments?.items ?? [];
  if (!assignments || !first) return null;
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
  return (
    <p>
      <Link href={item.href}>{item.className}</Link>
      <StatusMark status={item.mark}>{item.status}</StatusMark>
      <span>{item.facts}</span>
      {item.reminder && <strong>{item.reminder}</strong>}
      {children}
    </p>
  );
}
