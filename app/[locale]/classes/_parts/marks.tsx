import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import { hasScore } from "@/lib/classes/model/kinds";
import { type AttemptVerdict, judgeAttempt } from "@/lib/classes/reports/attempt-verdict";
import type { Result, Status } from "@/lib/classes/scoring/result";
import { hasPassedSeparately } from "@/lib/classes/scoring/stage-progress";
import type { Attempt } from "@/lib/classes/scoring/summary";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import { StatusMark, type Status as Mark } from "@/lib/ui/primitives/status-mark";
import type { ClassPage } from "./open-page";

export const markOf: Record<Status, Mark> = {
  done: "verified",
  late: "warning",
  read: "local",
  excused: "planned",
  review: "warning",
  started: "open",
  overdue: "failed",
  unavailable: "planned",
  open: "planned",
  marked: "passed",
  unmarked: "planned",
};

/** The status that a page shows. Reading earns no points, so it is never shown as overdue. */
export function getShownStatus(assignment: Assignment, { status }: Result): Status {
  return status === "overdue" && !hasScore(assignment) ? "open" : status;
}

/** The notes on a result, such as an override, a hold or an extension. */
export function flagsOf({ t, time, locale }: ClassPage, result: Result): string[] {
  const flags = (["stuck", "extended", "regraded", "mostlyReference", "openedReference"] as const)
    // A make-up also moves the due date, but it has a flag of its own.
    .filter((flag) => result[flag] && !(flag === "extended" && result.makeUpOpensAt))
    .map((flag) => t.work[flag]);
  if (result.makeUpOpensAt) flags.push(t.work.makeUp(time(result.makeUpOpensAt)));
  if (hasPassedSeparately(result)) flags.push(separateRuns[locale].submit);
  if (result.hold) flags.unshift(t.work.holds[result.hold]);
  return result.basis === "override" ? [t.work.overridden, ...flags] : flags;
}

const attemptMarks: Record<AttemptVerdict["result"], Mark> = {
  complete: "verified",
  unfinished: "open",
  failed: "failed",
};

interface AttemptMarkProps {
  page: ClassPage;
  attempt: Attempt;
  assignment: Assignment;
}

/** How many of an assignment's stages an attempt passes. */
export function AttemptMark({ page: { t }, attempt, assignment }: AttemptMarkProps): ReactNode {
  const { result, passed } = judgeAttempt(attempt, assignment);
  return (
    <StatusMark status={attemptMarks[result]}>
      {t.attempt.stages(passed.length, assignment.assignedStages.length)}
      {attempt.regraded && ` · ${t.work.regraded}`}
      {attempt.isReplaced && ` · ${t.work.replaced}`}
    </StatusMark>
  );
}
