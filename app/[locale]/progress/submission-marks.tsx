import type { ReactNode } from "react";
import type { Viewer } from "@/lib/auth";
import { readGradeCaches } from "@/lib/classes/scoring/grade-cache";
import { summarizeEvidence } from "@/lib/contract/evidence";
import { toStageReference } from "@/lib/contract/split-stages";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import { listGradeEvidence } from "@/lib/progress";
import { classSite } from "@/lib/site/classes";
import { findLab } from "@/lib/site/labs";
import { loadGoalSourcesByLab } from "../_progress/goal-sources.server";
import { type LabWithGoals, SubmissionVerdict } from "./submission-verdict.client";

/** It leaves out the ids that are no lab's, such as a mission's. */
async function loadLabsWithGoals(
  viewer: Viewer,
  ids: ReadonlySet<string>,
  locale: Locale,
): Promise<Map<string, LabWithGoals>> {
  const labs = (await Promise.all([...ids].map(findLab))).flatMap((lab) => lab ?? []);
  const sources = await loadGoalSourcesByLab(viewer, labs, locale);

  return new Map(
    labs.map(({ id, groups }) => [
      id,
      { stages: groups.map(toStageReference), sources: sources.get(id)! },
    ]),
  );
}

/** The verdicts of those of the submissions that failed their whole lab, by id. They may have reached a goal. */
export async function renderGoalMarks(
  viewer: Viewer,
  submissions: readonly { readonly id: string; readonly verdict?: string }[],
  locale: Locale,
): Promise<Map<string, ReactNode>> {
  const failed = new Set(
    submissions.filter(({ verdict }) => verdict === "failed").map(({ id }) => id),
  );
  if (failed.size === 0) return new Map();

  // The grade cache knows each attempt's mistakes, so no report has to be read again.
  const caches = await readGradeCaches(await classSite(), [viewer.id], "attempts");
  const faultyById = new Map(caches.get(viewer.id)?.map(({ id, faulty }) => [id, faulty]));

  const allGrades = await listGradeEvidence(database(), viewer);
  const grades = allGrades.filter(({ submissionId }) => failed.has(submissionId));
  const labs = await loadLabsWithGoals(viewer, new Set(grades.map(({ lab }) => lab)), locale);

  const marks = new Map<string, ReactNode>();
  for (const { submissionId, lab: id, evidence } of grades) {
    const lab = labs.get(id);
    const passes = summarizeEvidence(evidence);
    if (!lab) continue;
    marks.set(
      submissionId,
      <SubmissionVerdict
        locale={locale}
        lab={lab}
        submission={submissionId}
        evidence={passes}
        faulty={faultyById.get(submissionId) ?? []}
      />,
    );
  }
  return marks;
}
