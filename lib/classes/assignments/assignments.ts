import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { requireEditable, requireStaff, requireStudent, type Scope, type Site } from "../access";
import { type Target, targetOf } from "./catalog";
import { parseLocalTime } from "./time";

export interface Assignment extends Target {
  readonly id: string;
  readonly item: string;
  readonly title: Text;
  readonly section: string;
  readonly opensAt: number | null;
  readonly dueAt: number | null;
  readonly points: number;
  readonly partialCredit: boolean;
  readonly withholdReference: boolean;
  readonly latePenalty: number;
  readonly ltiLineItem: string | null;
  /** Ids of its lab's stages, in order. */
  readonly stages: readonly string[];
}

export const termsSchema = z.object({
  /** Wall-clock time in the class's zone; empty for no due date. */
  due: z.string().max(40).default(""),
  /** Empty for what the course suggests. */
  points: z.union([z.literal(""), z.coerce.number().int().min(0).max(1000)]).default(""),
  latePenalty: z.coerce.number().int().min(0).max(100).default(0),
});
type Terms = z.infer<typeof termsSchema>;

export const appliesTo = (assignment: { section: string }, student: { section: string }) =>
  assignment.section === "" || assignment.section === student.section;

/** By due date. The caller has checked access. */
export async function loadAssignments(
  { db, catalog }: Site,
  classId: string,
): Promise<Assignment[]> {
  const rows = await db.assignment.findMany({
    where: { classId },
    orderBy: [{ dueAt: { sort: "asc", nulls: "last" } }, { createdAt: "asc" }, { id: "asc" }],
  });
  return rows.map((row) => {
    const target = targetOf(row.item);
    return {
      ...row,
      ...target,
      // Results outlive a lab that is removed from the course.
      title: catalog.items.get(row.item)?.title ?? { en: row.item, zh: row.item },
      opensAt: row.opensAt?.getTime() ?? null,
      dueAt: row.dueAt?.getTime() ?? null,
      stages: catalog.labs.get(target.lab ?? "")?.groups.map(({ id }) => id) ?? [],
    };
  });
}

export async function listAssignments(scope: Scope): Promise<Assignment[]> {
  return loadAssignments(scope, (await requireStaff(scope)).id);
}

export async function getAssignment(scope: Scope, id: string): Promise<Assignment> {
  const found = (await listAssignments(scope)).find((assignment) => assignment.id === id);
  if (!found) throw new Problem("not-found");
  return found;
}

function termsOf(terms: Terms, item: string, suggestedPoints: number, timeZone: string) {
  const points = terms.points === "" ? suggestedPoints : terms.points;
  return {
    dueAt: terms.due ? parseLocalTime(terms.due, timeZone) : null,
    // The server cannot verify reading, so it earns nothing.
    points: targetOf(item).lesson ? 0 : points,
    latePenalty: terms.latePenalty,
  };
}

export async function assign(scope: Scope, input: Terms & { item: string; section: string }) {
  const { id: classId, timeZone } = await requireEditable(scope);
  const { item, section } = input;
  const found = scope.catalog.items.get(item);
  if (!found) throw new Problem("not-found");
  const overlapping = { classId, item, ...(section && { section: { in: ["", section] } }) };
  if (await scope.db.assignment.count({ where: overlapping }))
    throw new Problem("already-assigned");
  try {
    return await scope.db.assignment.create({
      data: { classId, item, section, ...termsOf(input, item, found.points, timeZone) },
      select: { id: true },
    });
  } catch (error) {
    throw isUniqueViolation(error) ? new Problem("already-assigned") : error;
  }
}

export async function updateAssignment(scope: Scope, input: Terms & { assignmentId: string }) {
  const { timeZone } = await requireEditable(scope);
  const { id, item, points } = await getAssignment(scope, input.assignmentId);
  await scope.db.assignment.update({ where: { id }, data: termsOf(input, item, points, timeZone) });
}

export async function unassign(scope: Scope, input: { assignmentId: string }): Promise<void> {
  await requireEditable(scope);
  const { id } = await getAssignment(scope, input.assignmentId);
  await scope.db.assignment.deleteMany({ where: { id } });
}

/** Gives one student a later due date; an empty `due` takes it back. */
export async function extend(
  scope: Scope,
  input: { assignmentId: string; memberId: string; due: string },
): Promise<void> {
  const { timeZone } = await requireEditable(scope);
  const assignment = await getAssignment(scope, input.assignmentId);
  const { student } = await requireStudent(scope, { id: input.memberId });
  const key = { assignmentId: assignment.id, memberId: student.id };
  if (!input.due) return void (await scope.db.extension.deleteMany({ where: key }));
  const dueAt = parseLocalTime(input.due, timeZone);
  if (dueAt.getTime() <= (assignment.dueAt ?? Infinity)) throw new Problem("extension-early");
  await scope.db.extension.upsert({
    where: { assignmentId_memberId: key },
    create: { ...key, dueAt },
    update: { dueAt },
  });
}
