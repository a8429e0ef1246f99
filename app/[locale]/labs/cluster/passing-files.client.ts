import type { CodeOrigin } from "@/cluster/ui/store/services";
import type { Evidence } from "@/lib/contract/evidence";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { StageReference } from "@/lib/contract/split-stages";
import { computeStatus, type LabStatus } from "@/lib/contract/stage-status";
import { labDrafts, type OwnedProgress } from "@/lib/progress/client";
import { getJson } from "@/lib/progress/client/http";
import { openRecords } from "@/lib/progress/client/reader-records";

interface FoundSubmission {
  readonly files: SourceFiles;
  /** The status that follows from this submission alone. */
  readonly status: LabStatus;
}

/** Finds the newest submission that passed the lab, or else the newest that passed the most stages. */
export async function findFurthestSubmission(
  lab: string,
  stages: readonly StageReference[],
): Promise<FoundSubmission | undefined> {
  const listed = await getJson<{ submissions: { id: string; evidence?: Evidence[] }[] }>(
    `/api/submissions?lab=${lab}`,
  );
  const graded = (listed?.submissions ?? []).map(({ id, evidence = [] }) => ({
    id,
    status: computeStatus({ stages }, evidence),
  }));
  const [furthest] = graded.toSorted((a, b) => b.status.done.length - a.status.done.length);
  const best = graded.find(({ status }) => status.hasPassedAtOnce) ?? furthest;
  if (!best) return undefined;
  const found = await getJson<{ submission: { files: SourceFiles } }>(
    `/api/submissions/${best.id}`,
  );
  return found && { files: found.submission.files, status: best.status };
}

/** The reader's last run of a lab's tests in this browser. */
export async function loadLastRun(
  progress: OwnedProgress,
  lab: string,
): Promise<{ readonly files: SourceFiles; readonly report: Report } | undefined> {
  return (await progress.opened).get("runs", lab);
}

/** The reader's files for a lab they have passed: their last run here if it passed, else their newest passing submission, else their draft. */
export async function passingFiles(
  progress: OwnedProgress,
  lab: string,
): Promise<{ readonly files: SourceFiles | undefined; readonly origin: CodeOrigin }> {
  const run = await loadLastRun(progress, lab);
  if (run?.report.verdict === "passed") return { files: run.files, origin: "run" };
  const submitted = progress.owner === null ? undefined : await findFurthestSubmission(lab, []);
  if (submitted?.status.pass) return { files: submitted.files, origin: "submission" };
  return { files: await loadDraft(lab), origin: "draft" };
}

export async function loadDraft(lab: string): Promise<SourceFiles | undefined> {
  const progress = await openRecords();
  const drafts = labDrafts({ progress, lab });
  return drafts.load().finally(() => drafts.close());
}
