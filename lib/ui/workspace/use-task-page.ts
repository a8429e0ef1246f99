"use client";
import { useState } from "react";
import type { FinishedRun } from "@/lib/contract/work";
import { inGoalOrder, isAsked } from "./asked-stages";
import type { ReportView } from "./results/view";
import { overview } from "./task-pages";
import type { WorkspaceLab } from "./types";
import type { StageProgress } from "./use-stages";

/** The current stage. While assigned work waits to be submitted, no optional stage takes its place. */
export function findShownStage(
  lab: WorkspaceLab,
  { current, toSubmit }: StageProgress,
): string | undefined {
  const isOptional = current !== undefined && !isAsked(lab, current.id);
  return isOptional && toSubmit ? toSubmit.stages.at(-1) : current?.id;
}

/** The ids of the finished stages that fail in a run. */
export function listBrokenStages(view: ReportView | undefined): string[] {
  const groups = view?.groups ?? [];
  return groups.flatMap(({ id, isBroken, failsNewTests }) => (isBroken || failsNewTests ? id : []));
}

interface LastRun {
  readonly run: FinishedRun | undefined;
  readonly view: ReportView | undefined;
  /** Whether the student has run the tests in this visit. */
  readonly hasRun: boolean;
}

/** The stage of a student whose last change has broken an earlier one. Their task must not move on. */
function findHeldStage(lab: WorkspaceLab, { run, view }: LastRun): string | undefined {
  if (!run || !view?.groups.some(({ isBroken }) => isBroken)) return undefined;
  return (
    run.openStage ?? inGoalOrder(lab.groups, lab).find(({ id }) => !run.before.includes(id))?.id
  );
}

/**
 * The page of the task that is shown, and a way to choose one. It follows the student's work: the unfinished stage with the first
 * failure, or else the current stage. A page that the student chose stays until the work moves to another stage.
 */
export function useTaskPage(
  lab: WorkspaceLab,
  stages: StageProgress,
  last: LastRun,
): readonly [string, (page: string) => void] {
  const { view, hasRun } = last;
  const failing = lab.tests.find(({ id }) => id === view?.firstFailure?.id)?.group;
  const activeStage =
    findHeldStage(lab, last) ??
    (failing && !stages.done.has(failing)
      ? failing
      : (findShownStage(lab, stages) ?? lab.groups.at(-1)?.id));
  const [chosen, choose] = useState<string>();
  const [seenStage, setSeenStage] = useState(activeStage);
  if (seenStage !== activeStage) {
    setSeenStage(activeStage);
    // Stored progress arrives late, and must not replace the stage that a link has opened.
    if (hasRun) choose(undefined);
  }
  return [chosen ?? activeStage ?? overview, choose];
}
