/** Finds out which parts of a lab students have begun, from what their submissions passed. */
import { group } from "d3-array";
import { type Evidence, wholeLab } from "@/lib/contract/evidence";
import type { Queryable } from "@/lib/db";
import { readStoredEvidence } from "@/lib/progress/grade-evidence";
import type { AssignmentRow } from "../model/assignment-rows";
import { findGivenStage, readGiven } from "../model/given";
import { findSelectedIds } from "../model/item";
import { isLabWork } from "../model/kinds";

/** Returns a function that tells whether one of these users has submitted work for an assignment. */
export async function loadBegunLabWork(
  db: Queryable,
  userIds: readonly string[],
  rows: readonly AssignmentRow[],
): Promise<(row: AssignmentRow, userId: string | null) => boolean> {
  const labs = [...new Set(rows.filter(isLabWork).map(({ lab }) => lab))];
  const submissions = await db.submission.findMany({
    where: { userId: { in: [...userIds] }, lab: { in: labs } },
    select: { userId: true, lab: true, grade: { select: { evidence: true } } },
  });
  const byLab = group(submissions, ({ userId, lab }) => `${userId} ${lab}`);

  return (row, userId) => {
    if (!isLabWork(row)) return false;
    const stages = listStagesOfPart(row);
    return (byLab.get(`${userId} ${row.lab}`) ?? []).some(({ grade }) => {
      // A submission without a grade may be for any part.
      if (!stages || !grade?.evidence) return true;
      const begun = listBegunStages(readStoredEvidence(grade.evidence.evidence));
      return begun.some((stage) => stage === wholeLab || stages.includes(stage));
    });
  };
}

/** The ids under which a grade reports a part's stages. Undefined if it is not a part of a lab. */
function listStagesOfPart({ item, kind, given }: AssignmentRow): string[] | undefined {
  const selected = findSelectedIds(item);
  if (!selected || !given) return undefined;
  const version = readGiven(given);
  // The snapshot of a single stage lists all stages of its lab.
  const ids = kind === "stage" ? selected : version.stages;
  return ids.flatMap((id) => [id, findGivenStage(version, id).splitFrom ?? id]);
}

/** The stages that a submission passes, or else the first one, at which it is stuck. */
function listBegunStages(evidence: readonly Evidence[]): string[] {
  const passed = evidence.filter(({ result }) => result !== "failed");
  const first = evidence.find(({ stage }) => stage !== wholeLab);
  return (passed.length > 0 || !first ? passed : [first]).map(({ stage }) => stage);
}
