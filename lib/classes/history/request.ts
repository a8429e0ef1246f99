/** Finds the students and the work that a request to an action concerns. */
import * as z from "zod";
import type { Scope } from "../model/access";
import { checkReason, reasonSchema } from "./entries";

const text = z.string().optional();
/** The fields that the history understands, in whichever action has them. */
const inputSchema = z.object({
  assignmentId: text,
  assignmentIds: z.array(z.string()).default([]),
  memberId: text,
  memberIds: z.array(z.string()).optional(),
  adjustmentId: text,
  examId: text,
  item: text,
  assignments: z.array(z.object({ item: z.string() })).default([]),
  problemSets: z.array(z.unknown()).default([]),
  allSections: z.unknown().optional(),
  bySection: z.array(z.object({ section: z.string() })).optional(),
  archived: z.boolean().optional(),
  comment: text,
  datesKeep: text,
});

export interface ActionRequest extends z.infer<typeof inputSchema> {
  readonly reason: string;
  /** Undefined if the request names no work. */
  readonly items: string[] | undefined;
}

/**
 * Finds the students and the assignments that a request concerns. The history compares only their
 * scores.
 * @param parsed the body after the action's own schema has removed the fields that it ignores.
 * Otherwise an extra field, such as `memberId`, could narrow the comparison and hide a changed
 * score
 * @param body the body as it was sent, which may also have a reason
 */
export async function readRequest(
  { db, classId }: Scope,
  parsed: unknown,
  body: unknown,
): Promise<ActionRequest> {
  const input = inputSchema.parse(parsed);
  const { reason } = reasonSchema.parse(body);
  checkReason(reason);
  // A request to undo an adjustment (a score that the staff set by hand) has only its id. The
  // student and the assignment are read from the adjustment.
  const where = { id: input.adjustmentId, member: { classId } };
  const adjustment = input.adjustmentId ? await db.adjustment.findFirst({ where }) : null;
  const { assignmentId, memberId } = adjustment ?? input;
  const ids = assignmentId ? [assignmentId] : input.assignmentIds;

  const select = { id: true, item: true, section: true, examId: true };
  const all = await db.assignment.findMany({ where: { classId }, select });
  const isOfNamedExam = (examId: string | null) => examId !== null && examId === input.examId;
  const named = all.filter(({ id, examId }) => ids.includes(id) || isOfNamedExam(examId));
  // A request that assigns work names items, because their assignments do not exist yet.
  const newItems = input.assignments.map(({ item }) => item);
  if (input.item !== undefined) newItems.push(input.item);
  const items = [...named.map(({ item }) => item), ...newItems];
  const inAllSections = all.filter(({ item }) => items.includes(item));
  const sections = input.bySection?.map(({ section }) => section);
  const inNamedSections =
    sections && inAllSections.filter(({ section }) => sections.includes(section));
  const assignments = input.allSections ? inAllSections : (inNamedSections ?? named);
  return {
    ...input,
    reason: input.comment ?? reason,
    assignmentIds: assignments.map(({ id }) => id),
    memberIds: memberId ? [memberId] : input.memberIds,
    examId: named[0]?.examId ?? undefined,
    // A new problem set has no item yet, so all scores are compared.
    items: items.length > 0 && input.problemSets.length === 0 ? items : undefined,
  };
}
