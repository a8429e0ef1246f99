/** Stores a plan for the term: its assignments, and the problem sets of its weeks. */
import * as z from "zod";
import { maxPlannedAssignments } from "../basics/schedule";
import type { Scope } from "../model/access";
import { assignMany, assignSchema } from "./assignments";
import { examSchema, saveExam } from "./exams";
import { problemSetSchema } from "./problem-set-terms";

const newSetSchema = examSchema.omit({ examId: true }).extend({ problemSet: problemSetSchema });

export const planSchema = z.object({
  assignments: z.array(assignSchema).max(maxPlannedAssignments),
  problemSets: z.array(newSetSchema).max(100).default([]),
});

/** The caller's transaction stores all of the plan, or nothing. */
export async function assignPlan(
  scope: Scope,
  { assignments, problemSets }: z.infer<typeof planSchema>,
): ReturnType<typeof assignMany> {
  const created = await assignMany(scope, { assignments });
  for (const problemSet of problemSets) await saveExam(scope, problemSet);
  return created;
}
