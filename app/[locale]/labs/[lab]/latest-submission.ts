import type { Report, SourceFiles } from "@/lib/contract/report";
import { getJson } from "@/lib/progress/client/http";
import { parseSubmission, type SubmissionResponse } from "@/lib/progress/client/submissions";
import type { SubmissionWithFiles } from "@/lib/ui/workspace/types";

/** The viewer's newest submission to a lab. If it has no verdict, the last one with one follows. */
export async function fetchLatestSubmissions(lab: string): Promise<SubmissionWithFiles[]> {
  const listed = await getJson<{ submissions: { id: string; verdict?: Report["verdict"] }[] }>(
    `/api/submissions?lab=${encodeURIComponent(lab)}`,
  );
  const submissions = listed?.submissions ?? [];
  const [newest] = submissions;
  if (!newest) return [];
  const judged = submissions.find(({ verdict }) => verdict === "passed" || verdict === "failed");
  const ids = judged && judged !== newest ? [newest.id, judged.id] : [newest.id];
  const found = await Promise.all(ids.map(fetchSubmission));
  // Alone, the earlier submission would be taken for the newest.
  if (!found[0]) return [];
  return found.filter((each) => each !== undefined);
}

async function fetchSubmission(id: string): Promise<SubmissionWithFiles | undefined> {
  const found = await getJson<{ submission: SubmissionResponse & { files: SourceFiles } }>(
    `/api/submissions/${encodeURIComponent(id)}`,
  );
  if (!found) return undefined;
  const submission = parseSubmission(found.submission);
  return submission && { files: found.submission.files, submission };
}
