/**
 * In an oral check, the staff ask a student questions about their own code. This file decides which
 * attempts allow one.
 */
import { parseBreakItId } from "@/lib/contract/break-it";
import { Problem } from "@/lib/i18n/problem";
import { requireStaff, type Scope } from "../model/access";
import type { Attempt } from "../scoring/summary";
import { type AttemptDetail, getAttempt } from "./attempts";

/**
 * An attempt needs only one passed stage, because a single stage of a lab can be an assignment. A
 * "Break it" exercise never qualifies, because it has no solution code to ask about.
 */
export const allowsOralCheck = ({ lab, stages }: Pick<Attempt, "lab" | "stages">): boolean =>
  stages.length > 0 && !parseBreakItId(lab);

/**
 * Loads an attempt for an oral check. Only the staff may do so, and not the student who wrote it,
 * because the page shows the answers to the questions.
 */
export async function getExaminedAttempt(scope: Scope, id: string): Promise<AttemptDetail> {
  await requireStaff(scope);
  const detail = await getAttempt(scope, id);
  if (!allowsOralCheck(detail.attempt)) throw new Problem("not-found");
  return detail;
}
