/**
 * Scores are computed from a student's submissions, which are deleted with their account. So the
 * class keeps what the scores need of that work. Later changes, such as new points or a due date
 * that passes, then apply to it as they do to any other student's.
 */
import { group } from "d3-array";
import type { ClassSite, Member } from "../model/access";
import type { Run } from "./mission-runs";
import type { Result } from "./result";
import { unseal } from "./seal";
import type { LabSummaries, LabSummary } from "./summary";

/** The id of each kept attempt and run. Their code and commands are gone, so they have no page. */
export const deletedAttempt = "";

export interface KeptWork {
  readonly labs: LabSummaries;
  readonly runs: readonly Run[];
  /** By lesson. */
  readonly readAt: Readonly<Record<string, number | undefined>>;
  /** By lab. */
  readonly openedReferenceAt: Readonly<Record<string, number | undefined>>;
  readonly savedAt: number | undefined;
}

export type KeptWorkOwner = Pick<Member, "id" | "accountDeletedAt">;

/** By member id, oldest first. A student who returns with a new account can delete that one too. */
export async function loadKeptWork(
  { db, gradeKey }: ClassSite,
  students: readonly KeptWorkOwner[],
): Promise<Map<string, KeptWork[]>> {
  const ids = students.filter(({ accountDeletedAt }) => accountDeletedAt).map(({ id }) => id);
  if (ids.length === 0) return new Map();

  const rows = await db.keptWork.findMany({
    where: { memberId: { in: ids } },
    orderBy: { id: "asc" },
  });
  const byMember = [...group(rows, ({ memberId }) => memberId)].map(([memberId, own]) => {
    const genuine = own.flatMap(({ id, work }) => unseal(gradeKey, id, "kept", work) ?? []);
    return [memberId, genuine] as const;
  });
  return new Map(byMember);
}

/** Adds the work of a student's deleted accounts to that of their current one. */
export function addKeptLabs(own: LabSummaries, kept: readonly KeptWork[]): LabSummaries {
  if (kept.length === 0) return own;
  const labs = new Map(Object.entries(own));
  for (const [lab, earlier] of kept.flatMap((each) => Object.entries(each.labs))) {
    const later = labs.get(lab);
    labs.set(lab, later ? joinSummaries(earlier, later) : earlier);
  }
  return Object.fromEntries(labs);
}

function joinSummaries(earlier: LabSummary, later: LabSummary): LabSummary {
  return {
    ...later,
    attempts: earlier.attempts + later.attempts,
    lastAt: Math.max(earlier.lastAt, later.lastAt),
    milestones: [...earlier.milestones, ...later.milestones].sort((a, b) => a.at - b.at),
  };
}

/** Pages link to a result's attempt. An archived result still has the id that its attempt had. */
export function withoutDeletedAttempt(result: Result | null, { userId }: Member): Result | null {
  if (result?.attemptId === undefined) return result;
  const isDeleted = userId === null || result.attemptId === deletedAttempt;
  return isDeleted ? { ...result, attemptId: undefined } : result;
}
