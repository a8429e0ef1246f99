/** Fills in the columns that release 1.1 and earlier ones left empty. */
import type { Queryable } from "@/lib/db";
import type { ClassSite } from "../../model/access";
import { installedItem } from "../../model/catalog";
import { givenBeforeUpgrade } from "../../model/given";
import { recordSolutionsOut } from "../../secrecy/exam-solutions";
import { withFormerTitle } from "./lesson-titles";

/**
 * Fills in `given`, the snapshot of the assigned work, for assignments from releases that stored
 * none. Those releases scored by the course's current stages, so the snapshot is taken from the
 * current course.
 */
export async function completeEarlierAssignments({ db, catalog }: ClassSite): Promise<void> {
  for (const { item } of await db.assignment.groupBy({ by: ["item"], where: { given: null } })) {
    const installed = installedItem(catalog, item);
    if (!installed) continue;
    const given = JSON.stringify(givenBeforeUpgrade(withFormerTitle(installed), Date.now()));
    await db.assignment.updateMany({ where: { item, given: null }, data: { given } });
  }
}

/** Records whether the solutions of each exam from release 1.1 or earlier are out. */
export async function completeEarlierExams(db: Queryable): Promise<void> {
  const where = { wereSolutionsOut: null };
  for (const exam of await db.exam.findMany({ where })) await recordSolutionsOut(db, exam);
  await db.exam.updateMany({ where, data: { wereSolutionsOut: false } });
}
