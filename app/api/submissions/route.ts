import * as z from "zod";
import { database } from "@/lib/db";
import { filesSchema, listGradeEvidence, listSubmissions, submit } from "@/lib/progress";
import { requireGradable } from "@/lib/site/gradable";
import { mutation, json, query } from "@/lib/site/json-route";
import { wakeQueue } from "@/lib/site/startup";

export const GET = query(async ({ viewer, request }) => {
  const lab = new URL(request.url).searchParams.get("lab")?.replaceAll("\0", "");
  const [submissions, grades] = await Promise.all([
    listSubmissions(database(), viewer, lab),
    listGradeEvidence(database(), viewer, lab),
  ]);
  const evidenceById = new Map(grades.map((grade) => [grade.submissionId, grade.evidence]));
  return {
    submissions: submissions.map((each) => ({ ...each, evidence: evidenceById.get(each.id) })),
  };
});

const submission = z.object({
  lab: z.string().max(100),
  files: filesSchema,
  browserRun: z
    .object({
      traceHash: z.string().min(1).max(200),
      labVersion: z.string().max(200),
      seed: z.number().int(),
    })
    .optional(),
});

/** Stores files for grading and answers at once; the verdict comes by `/api/submissions/<id>/events`, or by asking again. */
export const POST = mutation(submission, async ({ viewer, body }) => {
  const gradable = await requireGradable(body.lab);
  await gradable.admit?.(viewer);
  const lab = gradable.submittable(body.files);
  const stored = await submit(database(), viewer, lab, {
    files: body.files,
    browserRun: body.browserRun,
  });
  await wakeQueue(stored.id);
  return json({ submission: stored }, 202);
});
