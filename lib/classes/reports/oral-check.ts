/**
 * In an oral check, the staff ask a student questions about their own code. This file decides which
 * attempts allow one.
 */
import { parseBreakItId } from "@/lib/contract/break-it";
import { Problem } from "@/lib/i18n/problem";
import { requireStaff, type Scope } from "../model/access";
import type { AssignedStages } from "../model/assigned-stages";
import { listPassedStages } from "../scoring/passed-stages";
import type { Attempt } from "../scoring/summary";
import { type AttemptDetail, getAttempt } from "./attempts";

/**
 * The stages to ask about: the assigned ones that an attempt passes. A "Break it" exercise has none,
 * because it has no solution code.
 * @param work the student's assignments of the attempt's lab
 */
export function listExaminedStages(
  attempt: Attempt,
  work: readonly { readonly assignment: AssignedStages }[],
): string[] {
  if (parseBreakItId(attempt.lab)) return [];
  const stages = work.flatMap(({ assignment }) => assignment.assignedStages);
  return [...new Set(listPassedStages(stages, [attempt]))];
}

/**
 * Loads an attempt for an oral check. Only the staff may do so, and not the student who wrote it,
 * because the page shows the answers to the questions.
 * @param assignmentId the part of the lab to ask about. By default, all assigned parts are
 */
export async function getExaminedAttempt(
  scope: Scope,
  id: string,
  assignmentId?: string,
): Promise<AttemptDetail> {
  await requireStaff(scope);
  const detail = await getAttempt(scope, id);
  const work = detail.work.filter(
    ({ assignment }) => !assignmentId || assignment.id === assignmentId,
  );
  if (listExaminedStages(detail.attempt, work).length === 0) throw new Problem("not-found");
  return { ...detail, work };
}
