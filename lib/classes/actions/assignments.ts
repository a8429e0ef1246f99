/** Assigns lessons, labs and missions, edits their terms, and removes assignments of any kind. */
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { isUniqueViolation, type Queryable } from "@/lib/db";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { minuteMs, parseEditedTime } from "../basics/time";
import { requireEditable, type Scope } from "../model/access";
import {
  type Assignment,
  type ExamAssignment,
  getAssignment,
  loadAssignments,
} from "../model/assignments";
import { appliesTo } from "../model/audience";
import { serializeGiven } from "../model/given";
import { parseItem } from "../model/item";
import { examIdOf, isExam } from "../model/kinds";
import {
  type FormTerm,
  kindsWithTerm,
  type Terms,
  type TermsInput,
  termsSchema,
} from "../model/terms";
import { findSourceConflicts, type Planned } from "../secrecy/source-conflicts";
import { matchTimeLimit } from "./single-mission";

export const assignSchema = termsSchema.extend({
  item: z.string().max(200),
  section: z.string().max(200).overwrite(visibleText).default(""),
});
type NewAssignment = z.infer<typeof assignSchema>;

type CurrentTerms = Pick<Assignment, "item" | "points"> &
  Partial<Pick<ExamAssignment, "opensAt" | "dueAt" | "timeLimit">>;

/**
 * Checks a request's terms, and returns the values to store. An undefined one stays as it is.
 * @param current the values that apply where the request has none
 */
function resolveTerms(input: TermsInput, current: CurrentTerms, timeZone: string) {
  const { kind } = parseItem(current.item);
  if (kind === "exam") throw new Problem("exam-has-own-page");
  const applies = (name: FormTerm) => kindsWithTerm(name).includes(kind);
  const parseTime = (text: string, stored: number | null | undefined) =>
    text === "" ? null : parseEditedTime(text, stored, timeZone);

  const opensAt = input.opens === undefined ? undefined : parseTime(input.opens, current.opensAt);
  const opening = (opensAt === undefined ? current.opensAt : opensAt?.getTime()) ?? null;
  const timeLimit = input.timeLimit === "" ? null : (input.timeLimit ?? current.timeLimit ?? null);
  let dueAt: Date | null;
  if (timeLimit === null) dueAt = parseTime(input.due, current.dueAt);
  else if (applies("timeLimit") && opening !== null)
    dueAt = new Date(opening + timeLimit * minuteMs);
  else throw new Problem("time-limit-invalid");
  if (opening !== null && dueAt !== null && opening >= dueAt.getTime())
    throw new Problem("opens-late");

  const points = input.points === "" ? current.points : input.points;
  return {
    opensAt,
    dueAt,
    points: applies("points") ? points : 0,
    timeLimit,
    latePenalty: timeLimit === null ? input.latePenalty : 100,
    partialCredit: applies("partialCredit") ? input.partialCredit : false,
    withholdReference: applies("withholdReference") ? input.withholdReference : false,
  } satisfies { [Name in FormTerm]: Terms[Name] | undefined };
}

/** The warnings say which missions need a reference solution that students cannot open. */
interface WithWarnings {
  readonly warnings: readonly Text[];
}

/** Throws if the changes would leave students without the source that they need in an exam. */
async function checkSources(
  scope: Scope,
  changes: Planned[],
  timeZone: string,
): Promise<WithWarnings> {
  const { warnings, refusal } = await findSourceConflicts(scope, changes, timeZone);
  if (refusal) throw refusal;
  return { warnings };
}

/** The assignment as it would be with the new terms. */
function withNewTerms(current: Assignment, data: ReturnType<typeof resolveTerms>): Planned {
  const { opensAt = current.opensAt === null ? null : new Date(current.opensAt) } = data;
  const { withholdReference = current.withholdReference } = data;
  return toPlanned({ ...current, ...data, opensAt, withholdReference });
}

/** A mission with a time limit becomes an exam when it is stored. */
function toPlanned(row: Omit<Planned, "isExam"> & { timeLimit: number | null }): Planned {
  return { ...row, isExam: row.timeLimit !== null };
}

/** An entry with an `assignmentId` has new terms for that assignment. */
export const previewSchema = z.object({
  assignments: z.array(assignSchema.extend({ assignmentId: z.string().optional() })).max(1000),
});

/** The warnings that saving these assignments would give. It changes nothing. */
export async function previewAssignments(
  scope: Scope,
  { assignments }: z.infer<typeof previewSchema>,
): Promise<WithWarnings> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const stored = await loadAssignments(scope, classId);
  const changes = assignments.map(({ assignmentId, item, section, ...terms }): Planned => {
    const current = stored.find(({ id }) => id === assignmentId);
    return current
      ? withNewTerms(current, resolveTerms(terms, current, timeZone))
      : toPlanned({ item, section, ...resolveTerms(terms, { item, points: 0 }, timeZone) });
  });
  return { warnings: (await findSourceConflicts(scope, changes, timeZone)).warnings };
}

export async function assign(
  scope: Scope,
  input: NewAssignment,
): Promise<{ id: string } & WithWarnings> {
  const { ids, warnings } = await assignMany(scope, { assignments: [input] });
  return { id: ids[0] ?? "", warnings };
}

/** Creates all of them or none. */
export async function assignMany(
  scope: Scope,
  { assignments }: { assignments: readonly NewAssignment[] },
): Promise<{ ids: string[] } & WithWarnings> {
  const { id: classId, timeZone } = await requireEditable(scope);
  if (assignments.length === 0) throw new Problem("nothing-chosen");
  const taken = await scope.db.assignment.findMany({
    where: { classId },
    select: { item: true, section: true },
  });
  const now = Date.now();
  const rows = assignments.map(({ item, section, ...terms }, index) => {
    const found = scope.catalog.items.get(item);
    if (!found || found.examOnly) throw new Problem("not-found");
    if (taken.some((each) => each.item === item && (!section || appliesTo(each, { section }))))
      throw new Problem("already-assigned");
    taken.push({ item, section });
    // Assignments with the same due date are listed in the order of their creation.
    const createdAt = new Date(now - assignments.length + 1 + index);
    const data = resolveTerms(terms, { item, points: found.points }, timeZone);
    return { classId, item, section, createdAt, given: serializeGiven(found), ...data };
  });
  const { warnings } = await checkSources(scope, rows.map(toPlanned), timeZone);
  try {
    return await scope.db.$transaction(async (tx) => {
      const created = await tx.assignment.createManyAndReturn({ data: rows });
      for (const row of created) await matchTimeLimit(tx, row);
      return { ids: created.map(({ id }) => id), warnings };
    });
  } catch (error) {
    throw isUniqueViolation(error) ? new Problem("already-assigned") : error;
  }
}

export async function updateAssignment(
  scope: Scope,
  input: TermsInput & { assignmentId: string },
): Promise<WithWarnings> {
  const { timeZone } = await requireEditable(scope);
  const current = await getAssignment(scope, input.assignmentId);
  // Its points come from its rubric, and it has no dates.
  if (current.kind === "manual") throw new Problem("not-found");
  const data = resolveTerms(input, current, timeZone);
  const warned = await checkSources(scope, [withNewTerms(current, data)], timeZone);
  const staysExam = isExam(current) && data.timeLimit !== null;
  const shift = staysExam ? Number(data.dueAt) - Number(current.dueAt) : 0;
  await scope.db.$transaction(async (tx) => {
    await matchTimeLimit(tx, await tx.assignment.update({ where: { id: current.id }, data }));
    await shiftExtensions(tx, current.id, shift);
  });
  return warned;
}

/** Extra time is stored as a due date, so it has to move with the exam. */
export async function shiftExtensions(
  tx: Queryable,
  assignmentId: string,
  shiftMs: number,
): Promise<void> {
  if (shiftMs === 0) return;
  for (const { memberId, dueAt } of await tx.extension.findMany({ where: { assignmentId } }))
    await tx.extension.updateMany({
      where: { assignmentId, memberId },
      data: { dueAt: new Date(dueAt.getTime() + shiftMs) },
    });
}

export async function unassign(
  scope: Scope,
  input: { assignmentId: string; allSections?: boolean },
): Promise<void> {
  await requireEditable(scope);
  const assignment = await getAssignment(scope, input.assignmentId);
  const examId = examIdOf(assignment);
  const where = examId !== undefined && input.allSections ? { examId } : { id: assignment.id };
  await scope.db.assignment.deleteMany({ where });
  // An exam is deleted with the last section that has it.
  if (examId !== undefined)
    await scope.db.exam.deleteMany({ where: { id: examId, assignments: { none: {} } } });
}
