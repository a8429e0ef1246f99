"use client";
import { useMemo, useSyncExternalStore } from "react";
import type { Evidence } from "@/lib/contract/evidence";
import {
  findCurrentGoal,
  findGoalToSubmit,
  type Goal,
  type Goals,
  listCompleteGoals,
} from "@/lib/contract/goal";
import { computeStatus, type LabStatus, type PassStatus } from "@/lib/contract/stage-status";
import type { AccountCode } from "@/lib/contract/unsubmitted";
import { inGoalOrder } from "./asked-stages";
import { listUnsubmittedInEditor } from "./editor-code";
import {
  type Grade,
  isGradeCurrent,
  judgeSubmission,
  listWrittenStages,
  readGradeEvidence,
  withoutLostPasses,
} from "./editor-stages";
import type { FileStore } from "./file-store";
import { lastRun } from "./run-state";
import { isSubmitted, listSentCode } from "./submission-state";
import type { WorkspaceLab } from "./types";
import type { Run } from "./use-run";
import type { SubmissionControl } from "./use-submission";

export interface StageProgress {
  /** All that is known of the lab, from the student's records and from this visit. */
  readonly evidence: readonly Evidence[];
  readonly status: LabStatus;
  /** The lab's pass. One in a browser is left out while the server rejects the current code. */
  readonly pass: PassStatus | undefined;
  readonly goal: Goal;
  /** Finished stages whose code is in the editor. */
  readonly done: ReadonlySet<string>;
  /** Finished stages whose code is elsewhere: on another device, in the student's own editor, or in the history. */
  readonly doneElsewhere: ReadonlySet<string>;
  /** The stages in which the server has found a mistake in the current code. */
  readonly rejected: readonly string[];
  readonly grade: Grade | undefined;
  /** Whether `grade` is about the current code. */
  readonly isGradeCurrent: boolean;
  /** Whether the current code has been graded, or is waiting for its grade. */
  readonly isSubmitted: boolean;
  /** The stages of an assignment that pass here, if submitting them would earn points. */
  readonly toSubmit: { readonly goal: Goal; readonly stages: readonly string[] } | undefined;
  /** The ids of the assignments that are complete here, but not submitted. */
  readonly unsubmitted: readonly string[];
  /** The first stage that is not in `done`. The stages of the student's goals come first. */
  readonly current: WorkspaceLab["groups"][number] | undefined;
}

/**
 * @param recorded the lab's evidence in the student's records
 * @param account the code in the student's account, if the lab is assigned to them
 */
export function useStages(
  lab: WorkspaceLab,
  goals: Goals,
  files: FileStore,
  run: Pick<Run, "evidence" | "state">,
  { state: submission, isKnown }: SubmissionControl,
  recorded: readonly Evidence[],
  account: AccountCode | undefined,
): StageProgress {
  const { judged } = submission;
  const { evidence, status, grade } = useMemo(() => {
    const all = withoutLostPasses(lab, [
      ...recorded,
      ...(run.evidence ?? []),
      ...(judged ? readGradeEvidence(judged) : []),
    ]);
    return {
      evidence: all,
      status: computeStatus({ stages: lab.groups, version: lab.version }, all),
      grade: judged && judgeSubmission(lab, goals, judged, all),
    };
  }, [lab, goals, recorded, run.evidence, judged]);
  const last = lastRun(run.state);

  // The snapshots are primitive, so that typing renders the workspace only when one changes.
  const isGraded = useSyncExternalStore(
    files.subscribe,
    () => grade !== undefined && isGradeCurrent(lab, grade, files.get(), last),
    () => false,
  );
  const writtenIds = useSyncExternalStore(
    files.subscribe,
    () => listWrittenStages(lab, status, files.get(), last, grade).join(),
    () => "",
  );
  const isSent = useSyncExternalStore(
    files.subscribe,
    () => isSubmitted(submission, files.get(), lab.version),
    () => false,
  );
  const unsubmittedIds = useSyncExternalStore(
    files.subscribe,
    () => {
      if (!account || !isKnown || !run.evidence) return "";
      const sent = listSentCode(submission, lab.version);
      const facts = { account, sent, done: status.done, last };
      return listUnsubmittedInEditor(lab, { ...facts, files: files.get() }).join();
    },
    () => "",
  );

  const passing = unsubmittedIds.split(",");
  const complete = listCompleteGoals(goals, passing);
  const unearned = findGoalToSubmit(goals, status, passing);
  // Work that has to be submitted is newer than the grade, even if it was run on another device.
  const isCurrent = isGraded && !unearned;
  const rejected = grade && isCurrent ? grade.faulty : [];
  const standing = status.done.filter((id) => !rejected.includes(id));
  const written = writtenIds.split(",");
  const done = new Set(standing.filter((id) => written.includes(id)));

  return {
    evidence,
    status,
    pass: status.pass === "passed" && rejected.length > 0 ? undefined : status.pass,
    goal: findCurrentGoal(goals, status),
    done,
    doneElsewhere: new Set(standing.filter((id) => !done.has(id))),
    rejected,
    grade,
    isGradeCurrent: isCurrent,
    isSubmitted: isSent,
    toSubmit: unearned && {
      goal: unearned,
      stages: unearned.stages.filter((id) => passing.includes(id)),
    },
    unsubmitted: complete.flatMap(({ assignment }) => assignment?.id ?? []),
    current: inGoalOrder(lab.groups, lab).find(({ id }) => !done.has(id)),
  };
}
