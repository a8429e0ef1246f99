/** Collects the versions of the reader's code for a lab, from their account and from this browser. */
import { labDrafts, type OwnedProgress } from "@/lib/progress/client";
import { getJson } from "@/lib/progress/client/http";
import { type CodeVersion, isSameCode, loadAccountVersions } from "@/lib/student-folder/own-code";
import { loadLastRun } from "../passing-files.client";

export async function loadVersions(progress: OwnedProgress, lab: string): Promise<CodeVersion[]> {
  const draft = await loadDraftVersion(progress, lab);
  const inAccount = progress.owner === null ? [] : await loadAccountVersions(askSite, lab);
  const run = await loadLastRun(progress, lab);

  const versions = inAccount.filter(({ source }) => source !== "draft");
  const sent = inAccount.find(({ source }) => source === "draft");
  if (sent && (!draft || isSameCode(sent, draft))) versions.push(sent);
  // An edit that the account doesn't have yet is the newest.
  else if (draft) versions.push({ ...draft, at: progress.owner === null ? undefined : Date.now() });

  if (run?.report.verdict === "passed")
    versions.push({ source: "run", files: run.files, starter: draft?.starter });
  return versions;
}

async function loadDraftVersion(
  progress: OwnedProgress,
  lab: string,
): Promise<CodeVersion | undefined> {
  const drafts = labDrafts({ progress, lab });
  try {
    const files = await drafts.load();
    return files && { source: "draft", files, starter: drafts.starter() };
  } finally {
    drafts.close();
  }
}

async function askSite<Answer>(route: string): Promise<Answer> {
  const answer = await getJson<Answer>(route);
  if (answer === undefined) throw new Error(`The request for ${route} failed.`);
  return answer;
}
