"use client";
import { type ReactNode, useState } from "react";
import { listNeededStages } from "@/lib/contract/goal";
import * as goalWords from "@/lib/i18n/messages/goals";
import { Link } from "@/lib/ui/primitives/link";
import { AssignmentStatus } from "@/lib/ui/progress/assignment-status";
import { numberStages } from "@/lib/ui/progress/verdict-text";
import { useLocale } from "./words";
import styles from "./assignment-bar.module.css";
import { useWorkspace } from "./context";
import type { RunState } from "./run-state";
import type { LabAssignments } from "./types";

/** For a student whose class has assigned this lab: when it is due, and what counts. */
export function AssignmentBar(): ReactNode {
  const { assignments, stages } = useWorkspace();
  const current = useHandedIn() ?? stages.unsubmitted[0] ?? stages.goal.assignment?.id;
  const items = assignments?.items ?? [];
  const first = items.find(({ id }) => id === current) ?? items[0];
  if (!assignments || !first) return null;

  const others = items.filter((item) => item !== first);
  return (
    <aside aria-label={assignments.label} className={styles.bar}>
      <Line item={first} />
      <LostStages />
      <NeededStages />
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

/** The id of the assignment that the student has just handed in. It stays until they edit or run the code. */
function useHandedIn(): string | undefined {
  const { stages, submission, run } = useWorkspace();
  const [sentAfter, setSentAfter] = useState<RunState>();
  if (submission.state.phase === "sending" && sentAfter !== run.state) setSentAfter(run.state);

  const verdict = stages.isSubmitted ? stages.grade?.verdict : undefined;
  const isJustVerified = sentAfter === run.state && verdict?.result === "verified";
  return isJustVerified ? verdict.goal.assignment?.id : undefined;
}

/** Says why the lab leads to stages that had already passed. */
function LostStages(): ReactNode {
  const words = goalWords[useLocale()];
  const { groups, lostStages = [] } = useWorkspace().lab;
  if (lostStages.length === 0) return null;

  return (
    <p>
      <strong>{words.lost(numberStages(groups, lostStages))}</strong>
    </p>
  );
}

/** Says why the lab leads to stages that earn no points. */
function NeededStages(): ReactNode {
  const words = goalWords[useLocale()];
  const { lab, stages } = useWorkspace();
  const { goal, status } = stages;
  const needed = listNeededStages(goal, status.done).filter((id) => !status.done.includes(id));
  if (needed.length === 0) return null;

  return (
    <p>
      {words.needsClosed(numberStages(lab.groups, goal.stages), numberStages(lab.groups, needed))}
    </p>
  );
}

function Line({ item }: { item: LabAssignments["items"][number] }): ReactNode {
  const locale = useLocale();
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
    </p>
  );
}
