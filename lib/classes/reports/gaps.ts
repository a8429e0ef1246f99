/** Finds the totals that leave out work, or a category, that should count. */
import { isOccupied, type Member } from "../model/access";
import { type Category, findDefaultCategory } from "../model/categories";
import { isExam } from "../model/kinds";
import type { Gradebook, GradebookRow } from "../scoring/gradebook";
import { awaitsVerdict } from "../scoring/result";

/**
 * The students to whom none of an item's assignments applies. An item is a piece of work, such as
 * an exam, that can be assigned to each section separately. Students who have left are not listed.
 */
export function studentsWithout({ assignments, rows }: Gradebook, item: string): Member[] {
  // A result is null where an assignment is for another section.
  const hasItem = ({ results }: GradebookRow): boolean =>
    assignments.some((each, at) => each.item === item && Boolean(results[at]));
  return rows
    .filter((row) => !hasItem(row))
    .map(({ student }) => student)
    .filter(({ leftAt }) => leftAt === null);
}

/** The exams that are not scheduled for some students, each with those students. */
export function examGaps(book: Gradebook) {
  const exams = new Map(book.assignments.filter(isExam).map((each) => [each.item, each]));
  return [...exams.values()]
    .map((exam) => ({ exam, students: studentsWithout(book, exam.item) }))
    .filter(({ students }) => students.length > 0);
}

/** The weighted categories that count for some students, and are left out of others' totals. */
export function categoryGaps({ categories, rows }: Gradebook) {
  const current = rows.filter(({ student }) => student.leftAt === null);
  return categories.flatMap((category, index) => {
    const lacking = current.filter(({ byCategory }) => (byCategory[index]?.maximum ?? 0) === 0);
    const onlySomeLackIt = lacking.length > 0 && lacking.length < current.length;
    const isGap = category.weight > 0 && onlySomeLackIt;
    return isGap ? { category, students: lacking.map(({ student }) => student) } : [];
  });
}

/** The weighted categories that have no work, and that later work would not be put into either. */
export function listUnusedCategories({ categories }: Gradebook): Category[] {
  return categories
    .filter((category) => category.weight > 0 && category !== findDefaultCategory(categories))
    .filter(({ kinds, assignmentIds }) => kinds.length === 0 && assignmentIds.size === 0);
}

/** Whether a running class has work with points that is in some student's total only later. */
export function hasWorkAhead(book: Gradebook): boolean {
  if (book.class.archivedAt) return false;
  return book.rows.some(({ results }) =>
    results.some((each) => each && each.maximum > 0 && !each.counts && each.basis !== "excused"),
  );
}

/** Whether a score in some student's total may still rise, because the server has yet to verify it. */
export const hasAwaitedVerdicts = ({ rows }: Gradebook): boolean =>
  rows.some(({ results }) => results.some(awaitsVerdict));

/** The number of unconfirmed students, if the roster has an entry that one of them could be. */
export function countPossibleDuplicates({ rows }: Gradebook): number {
  const students = rows.map(({ student }) => student);
  if (students.every(isOccupied)) return 0;
  return students.filter(({ isUnconfirmed }) => isUnconfirmed).length;
}
