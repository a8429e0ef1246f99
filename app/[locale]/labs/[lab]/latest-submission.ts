import type { Report, SourceFiles } from "@/lib/contract/report";
import { getJson } from "@/lib/progress/client/http";
import { parseSubmission, type SubmissionResponse } from "@/lib/progress/client/submissions";
import type { SubmissionWithFiles } from "@/lib/ui/workspace/types";

/** The viewer's newest submission to a lab. If it has no verdict, the last one with one follows. */
export async function fetchLatestSubmissions(
  lab: string,
): Promise<SubmissionWithFiles[] | undefined> {
  const listed = await getJson<{ submissions: { id: string; verdict?: Report["verdict"] }[] }>(
    `/api/submissions?lab=${encodeURIComponent(lab)}`,
  );
  if (!listed) return undefined;

  const { submissions } = listed;
  const [newest] = submissions;
  if (!newest) return [];
  const judged = submissions.find(({ verdict }) => verdict === "passed" || verdict === "failed");
  const ids = judged && judged !== newest ? [newest.id, judged.id] : [newest.id];
  const responses = await Promise.all(ids.map(fetchSubmission));
  if (!responses.every((each) => each !== undefined)) return undefined;

  const found = responses.map((response) => {
    const submission = parseSubmission(response);
    return submission && { files: response.files, submission };
  });
  // Alone, the earlier submission would be taken for the newest.
  if (!found[0]) return [];
  return found.filter((each) => each !== undefined);
}

type ResponseWithFiles = SubmissionResponse & { readonly files: SourceFiles };

async function fetchSubmission(id: string): Promise<ResponseWithFiles | undefined> {
  const url = `/api/submissions/${encodeURIComponent(id)}`;
  return (await getJson<{ submission: ResponseWithFiles }>(url))?.submission;
}
