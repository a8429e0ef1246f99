/**
 * Loads the rows of the table `Assignment`, and parses their kind. Use these plain rows in code
 * that writes to the table, or that has no access to the course's catalog. ./assignments.ts adds
 * the titles and stages that scores and pages need.
 */
import { group } from "d3-array";
import type { Database, Queryable } from "@/lib/db";
import { readRubric } from "../basics/rubric";
import { sectionKey } from "../basics/sections";
import type { Audience } from "./audience";
import { parseItem } from "./item";
import type { KindFields } from "./kinds";

export type StoredAssignment = Awaited<ReturnType<Database["assignment"]["findFirstOrThrow"]>>;
export type AssignmentRow = Omit<StoredAssignment, "kind"> & Audience & KindFields;

/** Gives a row the fields of its kind. */
export function parseKind(row: StoredAssignment): KindFields {
  const target = parseItem(row.item);
  const timeLimit = row.timeLimit ?? 0;
  switch (target.kind) {
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
      return target;
    case "mission":
      if (row.kind === "mission") return target;
      return { ...target, kind: "mission-exam", exam: row.examId!, timeLimit };
    case "exam":
      return { ...target, timeLimit };
    case "problem-set":
      return { ...target, timeLimit: null };
    case "manual": {
      const rubric = readRubric(row.rubric ?? "[]");
      return { ...target, manual: { rubric, assistantsMayMark: row.assistantsMayMark } };
    }
  }
}

/** A class's assignments, or those of one exam, by due date. Each has its kind and its audience. */
export async function loadAssignmentRows(
  db: Queryable,
  classId: string,
  examId?: string,
): Promise<AssignmentRow[]> {
  const rows = await db.assignment.findMany({
    where: { classId, examId },
    orderBy: [{ dueAt: { sort: "asc", nulls: "last" } }, { createdAt: "asc" }, { id: "asc" }],
  });
  // A student who changes sections can keep an assignment of their former section.
  const hasSections = rows.some(({ section }) => section !== "");
  const allKept = hasSections
    ? await db.keptAssignment.findMany({ where: { assignment: { classId, examId } } })
    : [];
  const itemById = new Map(rows.map((row) => [row.id, row.item]));
  const rowsByItem = group(rows, (row) => row.item);
  const keptByItem = group(allKept, ({ assignmentId }) => itemById.get(assignmentId));

  return rows.map((row) => {
    const keptOfItem = keptByItem.get(row.item) ?? [];
    const kept = new Map(keptOfItem.map((each) => [each.memberId, each.assignmentId === row.id]));
    const matchCase = rowsByItem.get(row.item)!.some((other) => differsOnlyInCase(row, other));
    return { ...row, ...parseKind(row), kept, matchCase };
  });
}

/** Whether two assignments of one item give it to two spellings of a section, such as "A" and "a". */
function differsOnlyInCase(a: StoredAssignment, b: StoredAssignment): boolean {
  return a !== b && sectionKey(a.section) === sectionKey(b.section);
}
