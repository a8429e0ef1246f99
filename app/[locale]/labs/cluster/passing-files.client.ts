import type { CodeOrigin } from "@/cluster/ui/store/services";
import type { SourceFiles } from "@/lib/contract/report";
import { labDrafts, type OwnedProgress } from "@/lib/progress/client";
import { getJson } from "@/lib/progress/client/http";
import { openRecords } from "@/lib/progress/client/reader-records";

async function submitted(lab: string): Promise<SourceFiles | undefined> {
  const listed = await getJson<{ submissions: { id: string; verdict?: string }[] }>(
    `/api/submissions?lab=${lab}`,
  );
  const passed = listed?.submissions.find(({ verdict }) => verdict === "passed");
  return (
    passed &&
    (await getJson<{ submission: { files: SourceFiles } }>(`/api/submissions/${passed.id}`))
      ?.submission.files
  );
}

/** The reader's files for a lab they have passed: their last run here if it passed, else their newest passing submission, else their draft. */
export async function passingFiles(
  progress: OwnedProgress,
  lab: string,
): Promise<{ readonly files: SourceFiles | undefined; readonly origin: CodeOrigin }> {
  const run = await (await progress.opened).get("runs", lab);
  if (run?.report.verdict === "passed") return { files: run.files, origin: "run" };
  const files = progress.owner === null ? undefined : await submitted(lab);
  if (files) return { files, origin: "submission" };
  return { files: await loadDraft(lab), origin: "draft" };
}

export async function loadDraft(lab: string): Promise<SourceFiles | undefined> {
  const progress = await openRecords();
  const drafts = labDrafts({ progress, lab });
  return drafts.load().finally(() => drafts.close());
}
