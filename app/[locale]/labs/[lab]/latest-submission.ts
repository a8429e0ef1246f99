import type { SourceFiles } from "@/lib/contract/report";
import type { Submission } from "@/lib/contract/work";
import { getJson } from "@/lib/progress/client/http";
import { heard, type Told } from "@/lib/progress/client/submissions";

/** The viewer's newest submission to a lab, with its files: a verdict that came while nobody looked is found so. */
export async function latestSubmission(
  lab: string,
): Promise<{ files: SourceFiles; submission: Submission } | undefined> {
  const listed = await getJson<{ submissions: readonly Told[] }>(
    `/api/submissions?lab=${encodeURIComponent(lab)}`,
  );
  const newest = listed?.submissions[0];
  if (!newest) return undefined;
  const found = await getJson<{ submission: Told & { files: SourceFiles } }>(
    `/api/submissions/${encodeURIComponent(newest.id)}`,
  );
  if (!found) return undefined;
  const submission = heard(found.submission);
  return submission && { files: found.submission.files, submission };
}
