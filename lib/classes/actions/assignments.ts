/**
 * Assigns lessons, labs and missions, edits their terms (dates, points and late penalty), and
 * removes assignments of any kind.
 */
import * as z from "zod";
import { isUniqueViolation, type Queryable } from "@/lib/db";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { maxPlannedAssignments } from "../basics/schedule";
import { addEntry } from "../history/entries";
import { requireEditable, type Scope } from "../model/access";
import { type AssignmentRow, loadAssignmentRows } from "../model/assignment-rows";
import { loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { findItem } from "../model/catalog";
import { serializeGiven } from "../model/given";
import { maxItemLength, parseItem } from "../model/item";
import { examIdOf, isExam, mayWithhold } from "../model/kinds";
import { type TermsInput, termsSchema } from "../model/terms-form";
import { getDefaultTerms, resolveTerms } from "./resolve-terms";
import { asksForExam, syncMissionExam } from "./single-mission";

/** Empty for the whole class. */
export const sectionSchema = z.string().max(200).overwrite(visibleText).default("");

/** Applies a request to several sections' assignments of the same work, each with its own dates. */
export const bySectionSchema = z.object({
  bySection: z
    .array(
      termsSchema.pick({ due: true, opens: true }).extend({
        section: sectionSchema,
        /** The edit form sets it for a section that is no longer chosen, but whose dates were typed. */
        onlyDates: z.boolean().optional(),
      }),
    )
    .min(1)
    .max(maxPlannedAssignments)
    .optional(),
});
type BySection = z.infer<typeof bySectionSchema>;

export const assignSchema = termsSchema.extend({
  item: z.string().max(maxItemLength),
  section: sectionSchema,
});
type NewAssignment = z.infer<typeof assignSchema>;

export async function assign(
  scope: Scope,
  { bySection, ...input }: NewAssignment & BySection,
): Promise<{ id: string; ids?: string[] }> {
  const assignments = bySection?.map((dates) => ({ ...input, ...dates })) ?? [input];
  const { ids } = await assignMany(scope, { assignments });
  return { id: ids[0]!, ...(bySection && { ids }) };
}

/** Creates all of the assignments, or none. */
export async function assignMany(
  scope: Scope,
  { assignments }: { assignments: readonly NewAssignment[] },
): Promise<{ ids: string[] }> {
  const { id: classId, timeZone } = await requireEditable(scope);
  if (assignments.length === 0) throw new Problem("nothing-chosen");
  const select = { item: true, section: true };
  const assigned = await scope.db.assignment.findMany({ where: { classId }, select });
  // Assignments with the same due date are listed by `createdAt`, so each gets its own millisecond.
  const firstCreatedAt = Date.now() - assignments.length + 1;

  const rows = assignments.map(({ item, section, ...input }, index) => {
    const offered = findItem(scope.catalog, item);
    // For a combination of stages, `findItem` may return another id, such as one without a stage
    // that the lab lacks. The request must name exactly what is assigned.
    if (offered?.id !== item) throw new Problem("not-found");
    if (offered.examOnly) throw new Problem("not-found");
    if (isAlreadyAssigned(assigned, item, section)) throw new Problem("already-assigned");
    assigned.push({ item, section });
    const values = resolveTerms(input, { item, ...getDefaultTerms(offered.points) }, timeZone);
    const createdAt = new Date(firstCreatedAt + index);
    const { kind } = parseItem(item);
    return { classId, kind, item, section, createdAt, given: serializeGiven(offered), ...values };
  });

  try {
    return await scope.db.$transaction(async (tx) => {
      const created = await tx.assignment.createManyAndReturn({ data: rows });
      for (const row of created) await syncMissionExam(tx, row);
      return { ids: created.map(({ id }) => id) };
    });
  } catch (error) {
    // Another request has assigned one of the items in the meantime.
    throw isUniqueViolation(error) ? new Problem("already-assigned") : error;
  }
}

/**
 * Whether a student of the section would get the item twice. An empty section is the whole class.
 */
function isAlreadyAssigned(
  assigned: readonly { item: string; section: string }[],
  item: string,
  section: string,
): boolean {
  const ofItem = assigned.filter((each) => each.item === item);
  if (section === "") return ofItem.length > 0;
  return ofItem.some((each) => appliesTo(each, { section }));
}

/** The assignments that a request names, each with the dates that the request has for it. */
export async function loadNamedRows(
  { db, classId }: Scope,
  { assignmentId, bySection }: { assignmentId: string } & BySection,
): Promise<{ row: AssignmentRow; dates?: Pick<TermsInput, "due" | "opens"> }[]> {
  const rows = await loadAssignmentRows(db, classId);
  const named = rows.find(({ id }) => id === assignmentId);
  if (!named) throw new Problem(bySection ? "section-unassigned" : "not-found");
  if (!bySection) return [{ row: named }];

  const datesBySection = new Map(bySection.map(({ section, ...dates }) => [section, dates]));
  return [...datesBySection].map(([section, dates]) => {
    const row = rows.find((each) => each.item === named.item && each.section === section);
    if (!row) throw new Problem("section-unassigned");
    return { row, dates };
  });
}

/** An entry of `bySection` may also have other terms, which then replace the common ones. */
export type AssignmentUpdate = TermsInput & { assignmentId: string } & BySection;

export async function updateAssignment(scope: Scope, input: AssignmentUpdate): Promise<void> {
  const { timeZone } = await requireEditable(scope);
  const edits = (await loadNamedRows(scope, input)).map(({ row, dates }) => {
    // A hand-marked column has no dates, and its points come from its rubric.
    if (row.kind === "manual") throw new Problem("not-found");
    return { row, values: resolveTerms({ ...input, ...dates }, row, timeZone) };
  });

  await scope.db.$transaction(async (tx) => {
    for (const { row, values } of edits) {
      const staysExam = isExam(row) && asksForExam(values);
      const shiftMs = staysExam ? Number(values.dueAt) - Number(row.dueAt) : 0;
      const isToggled = values.withholdReference !== row.withholdReference;
      const releasedAt = values.withholdReference ? null : new Date();
      const data = { ...values, ...(isToggled && { releasedAt }) };
      const updated = await tx.assignment.update({ where: { id: row.id }, data });
      await syncMissionExam(tx, updated);
      await shiftExtensions(tx, row.id, shiftMs);
    }
  });
}

/**
 * Moves the students' extensions by as much as their exam has moved. Extra time in an exam is
 * stored as a later due date, so its length would otherwise change.
 */
export async function shiftExtensions(
  tx: Queryable,
  assignmentId: string,
  shiftMs: number,
): Promise<void> {
  if (shiftMs === 0) return;
  for (const { memberId, dueAt } of await tx.extension.findMany({ where: { assignmentId } })) {
    await tx.extension.updateMany({
      where: { assignmentId, memberId },
      data: { dueAt: new Date(dueAt.getTime() + shiftMs) },
    });
  }
}

export const releaseSchema = z.object({
  items: z.array(z.string().max(maxItemLength)).max(maxPlannedAssignments).default([]),
});

/** Opens the solutions of these labs and missions to every section that has them. */
export async function releaseSolutions(
  scope: Scope,
  { items }: z.infer<typeof releaseSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  if (items.length === 0) throw new Problem("nothing-chosen");
  const assigned = (await loadAssignments(scope, classId)).filter(mayWithhold);
  if (items.some((item) => !assigned.some((each) => each.item === item)))
    throw new Problem("not-found");

  const withheld = assigned.filter((each) => each.withholdReference && items.includes(each.item));
  if (withheld.length === 0) return;
  await scope.db.$transaction(async (tx) => {
    await tx.assignment.updateMany({
      where: { id: { in: withheld.map(({ id }) => id) } },
      data: { withholdReference: false, releasedAt: new Date() },
    });
    const titles = [...new Map(withheld.map(({ item, title }) => [item, title])).values()];
    await addEntry(tx, scope, { kind: "release", titles });
  });
}

/** Deletes an assignment. With `allSections`, it deletes an exam for every section. */
export async function unassign(
  scope: Scope,
  input: { assignmentId: string; allSections?: boolean } & BySection,
): Promise<void> {
  await requireEditable(scope);
  for (const { row } of await loadNamedRows(scope, input)) {
    const examId = examIdOf(row);
    const deletesWholeExam = examId !== undefined && input.allSections === true;
    const where = deletesWholeExam ? { examId } : { id: row.id };
    await scope.db.assignment.deleteMany({ where });
    const key = { classId: scope.classId, item: row.item };
    await scope.db.unassignedItem.upsert({
      where: { classId_item: key },
      create: key,
      update: key,
    });
    // An exam is deleted with the last section that has it.
    if (examId !== undefined)
      await scope.db.exam.deleteMany({ where: { id: examId, assignments: { none: {} } } });
  }
}
