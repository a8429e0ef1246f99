import type { Report } from "@/lib/contract/report";
import type { ReportView } from "../results/view";
import type { StageProgress } from "../use-stages";

/** The news that the card above the results tells. */
export type Success =
  /** All tests of the lab pass. */
  | { readonly kind: "lab"; readonly onServer: boolean }
  /** A run has just finished the stage `id`. */
  | { readonly kind: "stage"; readonly id: string; readonly next: string }
  /** The server has verified some stages. */
  | { readonly kind: "grade" }
  /** Assigned stages passed earlier, and have not been submitted. */
  | { readonly kind: "unsubmitted" };

export interface Results {
  readonly stageCount: number;
  readonly stages: Pick<StageProgress, "grade" | "rejected" | "toSubmit">;
  /** The report in the pane, if there is one. */
  readonly shown:
    | (Pick<Report, "verdict"> & Pick<ReportView, "finished"> & { readonly onServer: boolean })
    | undefined;
  /** Whether the student has not yet moved on from the last run. */
  readonly isFresh: boolean;
}

export function findSuccess({ stageCount, stages, shown, isFresh }: Results): Success | undefined {
  const { grade, rejected, toSubmit } = stages;
  if (!shown) return toSubmit && { kind: "unsubmitted" };

  const { verdict, finished, onServer } = shown;
  // After an update, the added stage is the next step, and not the next lesson.
  const lacksStage = onServer && grade?.passing.length !== stageCount;
  if (verdict === "passed" && rejected.length === 0 && !lacksStage)
    return { kind: "lab", onServer };
  if (finished && isFresh && !onServer && !rejected.includes(finished.id)) {
    return { kind: "stage", ...finished };
  }

  // While a stage of the assignment fails, that failure comes first.
  if (toSubmit && toSubmit.stages.length === toSubmit.goal.stages.length) {
    return { kind: "unsubmitted" };
  }
  return onServer && isGoodNews(grade) ? { kind: "grade" } : undefined;
}

/** Whether a grade has verified stages. If an earlier pass covers it, the results say that instead. */
export function isGoodNews(grade: StageProgress["grade"]): boolean {
  return grade !== undefined && grade.verdict.result !== "failed" && !grade.isCoveredByEarlierPass;
}
