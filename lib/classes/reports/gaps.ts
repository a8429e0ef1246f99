/** Finds the students whose total leaves out an exam or a category that counts for classmates. */
import type { Member } from "../model/access";
import { isExam } from "../model/kinds";
import type { Gradebook, GradebookRow } from "../scoring/gradebook";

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
