"use client";
import { useSyncExternalStore } from "react";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { listReportedStages } from "@/lib/contract/report-stages";
import { sameProgram, unwrittenStages } from "@/lib/contract/stage-code";
import type { FileStore } from "./file-store";
import { lastRun } from "./run-state";
import {
  findRejection,
  listCoveredStages,
  listDoneDespiteFailure,
  listRejectedStages,
  listVisiblyPassedStages,
} from "./server-verdict";
import type { SubmissionState } from "./submission-state";
import { inTrackOrder } from "./track-stages";
import type { WorkspaceLab } from "./types";
import type { Run } from "./use-run";

export interface StageProgress {
  /** Finished stages whose code is in the editor. */
  readonly done: ReadonlySet<string>;
  /** Stages that count as finished, but with other code: from another device or the command line, or from before a reset. */
  readonly doneElsewhere: ReadonlySet<string>;
  /** The latest submission passed, and the lab has gained a stage since. */
  readonly hasGrownSincePass: boolean;
  /** The server's report, if it has failed the current code. */
  readonly rejection: Report | undefined;
  /** Stages that are not done because of `rejection`. */
  readonly rejected: readonly string[];
  /** The first stage that is not in `done`. The stages on the student's track come first. */
  readonly current: WorkspaceLab["groups"][number] | undefined;
}

/** The latest submission, if it passed. */
function findPass(state: SubmissionState): { files: SourceFiles; report: Report } | undefined {
  if (state.phase !== "stored" || state.submission.state !== "graded") return undefined;
  const { report } = state.submission;
  return report.verdict === "passed" ? { files: state.files, report } : undefined;
}

export const passedFiles = (state: SubmissionState): SourceFiles | undefined =>
  findPass(state)?.files;

/** @param recorded ids of the stages that the student has finished on any device */
export function useStages(
  lab: WorkspaceLab,
  files: FileStore,
  run: Pick<Run, "done" | "state">,
  submission: SubmissionState,
  recorded: readonly string[] = [],
): StageProgress {
  const ids = lab.groups.map(({ id }) => id);
  const pass = findPass(submission);
  const passed = pass ? listCoveredStages(lab.groups, listReportedStages(pass.report)) : [];
  const last = lastRun(run.state);
  const rejection = useSyncExternalStore(
    files.subscribe,
    () => findRejection(submission, lab, files.get(), last),
    () => undefined,
  );
  const { judged } = submission;
  const rejected = rejection && judged ? listRejectedStages(lab, judged) : [];
  const onServer = judged ? listDoneDespiteFailure(lab, judged) : [];
  const finished = ids
    .filter((id) => run.done?.includes(id) || recorded.includes(id) || onServer.includes(id))
    .filter((id) => !rejected.includes(id));
  // A student may solve a stage without the functions that the starter suggests.
  const passedInLastRun = last ? listVisiblyPassedStages(last.report) : [];
  const unwrittenInLastRun = last ? unwrittenIn(lab, last.files) : [];
  const solvedOtherwise = unwrittenInLastRun.filter((id) => passedInLastRun.includes(id));
  // A string, so that typing renders the workspace again only when the answer changes.
  const doneIds = useSyncExternalStore(
    files.subscribe,
    () => {
      const text = files.get();
      const verified = pass && sameProgram(text, pass.files) ? passed : [];
      const unwritten = finished.length > 0 ? unwrittenIn(lab, text) : [];
      const written = finished.filter(
        (id) => !unwritten.includes(id) || solvedOtherwise.includes(id),
      );
      return ids.filter((id) => verified.includes(id) || written.includes(id)).join();
    },
    () => "",
  );
  const done = new Set(doneIds.split(",").filter(Boolean));
  return {
    done,
    hasGrownSincePass: pass !== undefined && passed.length < ids.length,
    rejection,
    rejected,
    doneElsewhere: new Set((pass ? passed : finished).filter((id) => !done.has(id))),
    current: inTrackOrder(lab.groups, lab).find(({ id }) => !done.has(id)),
  };
}

/** React reads the snapshot several times in each render. */
const unwrittenByText = new WeakMap<SourceFiles, readonly string[]>();

function unwrittenIn(lab: WorkspaceLab, text: SourceFiles): readonly string[] {
  const found = unwrittenByText.get(text) ?? unwrittenStages(lab, text);
  unwrittenByText.set(text, found);
  return found;
}
