/** Columns for work that is marked by hand. Each is an assignment whose item is `manual:<id>`. */
import { randomUUID } from "node:crypto";
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { checkName, maxNameLength, visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { maxColumnPoints, maxCriteria, pointsOfRubric } from "../basics/rubric";
import { requireEditable, type Scope } from "../model/access";
import { getColumn, type ManualAssignment } from "../model/assignments";
import { manualItem } from "../model/item";
import { resolveTime } from "./resolve-terms";

const columnSchema = z.object({
  name: z.string(),
  /** An empty time means that there is no due date, and a missing one keeps the stored date. */
  due: z.string().max(40).optional(),
  rubric: z.array(z.object({ name: z.string().overwrite(visibleText), points: z.coerce.number() })),
  assistantsMayMark: z.boolean().default(false),
});
export const addColumnSchema = columnSchema.extend({
  section: z.string().max(200).overwrite(visibleText).default(""),
});
export const updateColumnSchema = columnSchema.extend({ assignmentId: z.string().max(200) });

/**
 * Locks the column until the transaction ends, so that simultaneous changes to its scores run one
 * after the other. The update changes no value, and only takes the row's lock.
 */
export async function lockColumn(tx: Queryable, { id, item }: ManualAssignment): Promise<void> {
  const { count } = await tx.assignment.updateMany({ where: { id }, data: { item } });
  if (count === 0) throw new Problem("not-found");
}

/** @param ownId the column that is being edited, which may keep its name */
async function checkColumn(
  { db, classId }: Scope,
  { name, rubric, assistantsMayMark }: z.infer<typeof columnSchema>,
  ownId = "",
) {
  const columnName = checkName(name);
  const names = new Set(rubric.map((each) => each.name));
  const isValid =
    rubric.length >= 1 &&
    rubric.length <= maxCriteria &&
    names.size === rubric.length &&
    [...names].every((each) => each !== "" && each.length <= maxNameLength) &&
    rubric.every(({ points }) => Number.isInteger(points) && points > 0) &&
    pointsOfRubric(rubric) <= maxColumnPoints;
  if (!isValid) throw new Problem("rubric-invalid");
  // Names must be unique, because a learning management system that imports our exported grades
  // tells the columns apart by their names.
  const sameName = await db.assignment.count({
    where: { classId, columnName, id: { not: ownId } },
  });
  if (sameName > 0) throw new Problem("column-exists");
  const points = pointsOfRubric(rubric);
  return { columnName, rubric: JSON.stringify(rubric), points, assistantsMayMark };
}

export async function addColumn(
  scope: Scope,
  input: z.infer<typeof addColumnSchema>,
): Promise<{ id: string; item: string }> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const data = {
    ...(await checkColumn(scope, input)),
    dueAt: resolveTime(input.due, null, timeZone),
  };
  return scope.db.assignment.create({
    data: {
      ...data,
      classId,
      kind: "manual",
      item: manualItem(randomUUID()),
      section: input.section,
    },
    select: { id: true, item: true },
  });
}

/** Scores that were already entered stay, up to each criterion's new points. */
export async function updateColumn(
  scope: Scope,
  input: z.infer<typeof updateColumnSchema>,
): Promise<void> {
  const { timeZone } = await requireEditable(scope);
  const { id, dueAt: stored } = await getColumn(scope, input.assignmentId);
  const data = await checkColumn(scope, input, id);
  const dueAt = resolveTime(input.due, stored === null ? null : new Date(stored), timeZone);
  await scope.db.assignment.updateMany({ where: { id }, data: { ...data, dueAt } });
}
