/** Copies a class for another term. */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { sectionKey } from "../basics/sections";
import { addDays, daysUntil } from "../basics/time";
import { recordAbsences } from "../course/published";
import { classSchema, insertClass } from "../members/classes";
import { requireInstructor, type Scope } from "../model/access";
import { loadAssignmentRows } from "../model/assignment-rows";
import { loadAssignments } from "../model/assignments";
import { joinSections } from "../model/audience";
import { findItem } from "../model/catalog";
import { loadExams } from "../model/exam";
import { serializeGiven } from "../model/given";
import { examItem, problemSetItem } from "../model/item";
import { copyTerms } from "../model/terms";
import { sectionSchema } from "./assignments";
import { listTickedKeys, loadEarlierKeys } from "./earlier-keys";
import { copyExams } from "./exam-decisions";
import { copyNotes } from "./notes";

export const copySchema = z.object({
  name: z.string(),
  /** The date that the earliest due date moves to. Every other date moves by as many days. */
  firstDue: z.string().max(40).default(""),
  /** The sections that have work of their own, and their names in the new term, in the same order. */
  oldSections: z.array(sectionSchema).max(200).default([]),
  newSections: z.array(sectionSchema).max(200).default([]),
});

type CopyInput = z.infer<typeof copySchema>;

/**
 * Copying creates a class, which an account with the site role `student` normally may not do. But
 * instructors who sign in through an LMS (learning management system) have that role too. So they
 * may copy a class that is connected to an LMS.
 */
export async function mayCopy({ db, viewer, classId }: Scope): Promise<boolean> {
  if (viewer.role !== "student") return true;
  const lmsCourses = await db.ltiCourse.count({ where: { classId } });
  return lmsCourses > 0;
}

/** Gives the rows their sections' new names. A section without a new name keeps its own. */
function renameSections<Row extends { item: string; section: string }>(
  rows: readonly Row[],
  { oldSections, newSections }: CopyInput,
): Row[] {
  const rename = (section: string): string => {
    const index = oldSections.findIndex((old) => sectionKey(old) === sectionKey(section));
    const isKept = section === "" || newSections[index] === oldSections[index];
    return isKept ? section : newSections[index] || section;
  };
  const renamed = rows.map((row) => ({ ...row, section: rename(row.section) }));

  const hasTwin = (row: Row): boolean =>
    renamed
      .filter((other) => other !== row && other.item === row.item)
      .some((other) => sectionKey(other.section) === sectionKey(row.section));
  const changed = renamed.filter(({ section }, index) => section !== rows[index]!.section);
  if (changed.some(hasTwin)) throw new Problem("sections-merged");
  return renamed;
}

/** Creates a class with the same settings, assignments and notes. Members and LMS links are not copied. */
export async function copyClass(scope: Scope, input: CopyInput): Promise<{ id: string }> {
  const { name, firstDue } = input;
  const original = await requireInstructor(scope);
  if (!(await mayCopy(scope))) throw new Problem("forbidden");
  const { timeZone } = original;
  const assignments = await loadAssignments(scope, original.id);
  // The assignments are sorted by due date.
  const earliest = assignments[0]?.dueAt ?? null;
  const days = earliest === null ? 0 : daysUntil(earliest, firstDue, timeZone);
  const shift = (at: Date) => new Date(addDays(at.getTime(), days, timeZone));
  // An assignment is not copied if the course has left out its item.
  const offered = new Set(assignments.filter(({ leftOut }) => !leftOut).map(({ id }) => id));
  const allRows = await loadAssignmentRows(scope.db, original.id);
  const offeredRows = allRows.filter(({ id }) => offered.has(id));
  const rows = renameSections(offeredRows, input);
  const exams = await loadExams(scope.db, original.id);
  const allTasks = exams.flatMap(({ tasks }) => tasks);
  // These may have come from a class that the viewer does not teach.
  const carriedOver = listTickedKeys(allTasks).filter(([, { replacedKey }]) => replacedKey);
  const keys = new Map([...carriedOver, ...(await loadEarlierKeys(scope, allTasks))]);
  const now = Date.now();
  const { id } = await scope.db.$transaction(async (tx) => {
    const copy = await insertClass(tx, scope.viewer, classSchema.parse({ ...original, name }));
    const examIds = await copyExams(tx, exams, copy.id, keys);
    await tx.class.update({ where: { id: copy.id }, data: { categories: original.categories } });
    const data = rows.map((row, index) => {
      const examId = row.examId === null ? undefined : examIds.get(row.examId);
      // An exam's item contains the exam's id, so the copy needs a new item.
      let { item } = row;
      if (row.kind === "exam") item = examItem(examId!);
      if (row.kind === "problem-set") item = problemSetItem(examId!);
      return {
        ...copyTerms(row, shift),
        classId: copy.id,
        examId,
        kind: row.kind,
        item,
        section: row.section,
        coversAllBut:
          row.coversAllBut && joinSections(rows.filter((each) => each.item === row.item)),
        given: serializeGiven(findItem(scope.catalog, row.item)),
        createdAt: new Date(now + index),
      };
    });
    await tx.assignment.createMany({ data });
    const newItems = new Map(rows.map(({ item }, index) => [item, data[index]!.item]));
    await copyNotes(tx, original.id, copy.id, newItems);
    // If an exam consists of one mission that the course no longer has, its assignment was not
    // copied above. This deletes the copies of such exams.
    await tx.exam.deleteMany({ where: { classId: copy.id, assignments: { none: {} } } });
    return copy;
  });
  await recordAbsences(scope, id);
  return { id };
}
