/**
 * Assigns lessons, labs and missions, edits their terms (dates, points and late penalty), and
 * removes assignments of any kind.
 */
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { isUniqueViolation, type Queryable } from "@/lib/db";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { maxPlannedAssignments } from "../basics/schedule";
import { requireEditable, type Scope } from "../model/access";
import { type AssignmentRow, loadAssignmentRows } from "../model/assignment-rows";
import { appliesTo } from "../model/audience";
import { findItem } from "../model/catalog";
import { serializeGiven } from "../model/given";
import { maxItemLength } from "../model/item";
import { examIdOf, isExam } from "../model/kinds";
import { type FormValues, type TermsInput, termsSchema } from "../model/terms-form";
import { findSourceConflicts, type PlannedAssignment } from "../secrecy/source-conflicts";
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

/** An entry with an `assignmentId` previews an edit. One without it previews a new assignment. */
export const previewSchema = z.object({
  assignments: z
    .array(assignSchema.extend({ assignmentId: z.string().optional() }))
    .max(maxPlannedAssignments),
});

/**
 * Some missions ask students to fix a bug in a lab's reference solution, so students must be able
 * to open that solution. The class's assignments can hide it, and each mission that is affected
 * gets a warning.
 */
interface WithWarnings {
  readonly warnings: readonly Text[];
}

/** Describes an assignment that is about to be stored, for the check that gives those warnings. */
function toPlanned(assignment: Omit<PlannedAssignment, "isExam"> & FormValues): PlannedAssignment {
  return { ...assignment, isExam: asksForExam(assignment) };
}

/**
 * Returns a warning for each mission that needs a reference solution which students could not open.
 * If the mission is in an exam, it throws instead.
 */
async function checkReferences(
  scope: Scope,
  planned: readonly PlannedAssignment[],
  timeZone: string,
): Promise<readonly Text[]> {
  const { warnings, refusal } = await findSourceConflicts(scope, planned, timeZone);
  if (refusal) throw refusal;
  return warnings;
}

/** Returns the warnings that saving these assignments would give. It changes nothing. */
export async function previewAssignments(
  scope: Scope,
  { assignments }: z.infer<typeof previewSchema>,
): Promise<WithWarnings> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const rows = await loadAssignmentRows(scope.db, classId);
  const planned = assignments.map(({ assignmentId, item, section, ...input }) => {
    const stored = rows.find(({ id }) => id === assignmentId);
    const current = stored ?? { item, section, ...getDefaultTerms(0) };
    return toPlanned({ ...current, ...resolveTerms(input, current, timeZone) });
  });
  const { warnings } = await findSourceConflicts(scope, planned, timeZone);
  return { warnings };
}

export async function assign(
  scope: Scope,
  { bySection, ...input }: NewAssignment & BySection,
): Promise<{ id: string; ids?: string[] } & WithWarnings> {
  const assignments = bySection?.map((dates) => ({ ...input, ...dates })) ?? [input];
  const { ids, warnings } = await assignMany(scope, { assignments });
  return { id: ids[0]!, ...(bySection && { ids }), warnings };
}

/** Creates all of the assignments, or none. */
export async function assignMany(
  scope: Scope,
  { assignments }: { assignments: readonly NewAssignment[] },
): Promise<{ ids: string[] } & WithWarnings> {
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
    return { classId, item, section, createdAt, given: serializeGiven(offered), ...values };
  });
  const warnings = await checkReferences(scope, rows.map(toPlanned), timeZone);

  try {
    return await scope.db.$transaction(async (tx) => {
      const created = await tx.assignment.createManyAndReturn({ data: rows });
      for (const row of created) await syncMissionExam(tx, row);
      return { ids: created.map(({ id }) => id), warnings };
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

export async function updateAssignment(
  scope: Scope,
  input: AssignmentUpdate,
): Promise<WithWarnings> {
  const { timeZone } = await requireEditable(scope);
  const edits = (await loadNamedRows(scope, input)).map(({ row, dates }) => {
    // A hand-marked column has no dates, and its points come from its rubric.
    if (row.kind === "manual") throw new Problem("not-found");
    return { row, values: resolveTerms({ ...input, ...dates }, row, timeZone) };
  });
  const planned = edits.map(({ row, values }) => toPlanned({ ...row, ...values }));
  const warnings = await checkReferences(scope, planned, timeZone);

  await scope.db.$transaction(async (tx) => {
    for (const { row, values } of edits) {
      const staysExam = isExam(row) && asksForExam(values);
      const shiftMs = staysExam ? Number(values.dueAt) - Number(row.dueAt) : 0;
      const updated = await tx.assignment.update({ where: { id: row.id }, data: values });
      await syncMissionExam(tx, updated);
      await shiftExtensions(tx, row.id, shiftMs);
    }
  });
  return { warnings };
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
