/**
 * In an oral check, the staff ask a student questions about their own code. This file decides which
 * attempts allow one.
 */
import { parseBreakItId } from "@/lib/contract/break-it";
import { Problem } from "@/lib/i18n/problem";
import { requireStaff, type Scope } from "../model/access";
import type { Attempt } from "../scoring/summary";
import { type AttemptDetail, getAttempt } from "./attempts";

/** A stage can be assigned by itself, so one passed stage is enough. "Break it" has no code to ask about. */
export const allowsOralCheck = ({ lab, stages }: Pick<Attempt, "lab" | "stages">): boolean =>
  stages.length > 0 && !parseBreakItId(lab);

/** An attempt that the viewer may examine. Its author may not, because the page has the answers. */
export async function getExaminedAttempt(scope: Scope, id: string): Promise<AttemptDetail> {
  await requireStaff(scope);
  const detail = await getAttempt(scope, id);
  if (!allowsOralCheck(detail.attempt)) throw new Problem("not-found");
  return detail;
}
