/** Release 1.5 sent `code.submittedAt` with each open work. Its pages read that until they are reloaded. */
import type { Viewer } from "@/lib/auth";
import type { OpenWork } from "@/lib/contract/classwork";
import { database } from "@/lib/db";

/** Adds the time of the viewer's last submission in each work's lab, or 0. */
export async function withSubmissionTimes(
  viewer: Viewer,
  work: readonly OpenWork[],
): Promise<OpenWork[]> {
  const latest = await database().submission.groupBy({
    by: ["lab"],
    where: { userId: viewer.id },
    _max: { createdAt: true },
  });

  return work.map((each) => {
    const { code } = each;
    if (!code) return each;

    const submittedAt = latest.find(({ lab }) => lab === code.lab)?._max.createdAt?.getTime() ?? 0;
    return { ...each, code: { ...code, submittedAt } };
  });
}
