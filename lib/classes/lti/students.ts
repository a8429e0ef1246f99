/** Loads the students of an LMS course, with their results here and the scores that the LMS has. */
import type { ClassSite, Member } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { categoriesOf } from "../model/categories";
import { type AcceptedScores, parseAccepted } from "../model/lms-scores";
import { type Gradebook, loadGradebookAt, loadListedStudents, workOf } from "../scoring/gradebook";
import type { Course } from "./columns";
import { reasonOf } from "./errors";

export interface Student extends Member {
  readonly work: ReturnType<typeof workOf>;
  readonly percent: number | null;
  readonly accepted: AcceptedScores;
}

interface CourseStudents extends Pick<Gradebook, "assignments" | "categories"> {
  /** All enrolled students, including the unreadable ones. */
  readonly enrolled: readonly Member[];
  /** The students whose scores can be sent. */
  readonly students: readonly Student[];
  /** The names of the others, each with the reason. Their cells in the LMS stay as they are. */
  readonly unreadable: readonly string[];
}

export async function loadCourseStudents(site: ClassSite, course: Course): Promise<CourseStudents> {
  const { classId } = course;
  const classRow = await site.db.class.findUniqueOrThrow({ where: { id: classId } });
  const assignments = await loadAssignments(site, classId);
  const entries = await site.db.classMember.findMany({
    where: { classId, role: "student", enrollments: { some: { courseId: course.id } } },
    select: { id: true, ltiScores: true },
  });
  const storedScores = new Map(entries.map(({ id, ltiScores }) => [id, ltiScores]));
  const listed = await loadListedStudents(site, classId);
  const enrolled = listed.filter(({ id }) => storedScores.has(id));
  const now = Date.now();

  async function loadStudents(members: readonly Member[]): Promise<Student[]> {
    const book = await loadGradebookAt(site, classRow, assignments, members, now);
    return book.rows.map((row) => ({
      ...row.student,
      accepted: parseAccepted(storedScores.get(row.student.id)!),
      percent: row.percent,
      work: workOf(book, row),
    }));
  }

  const unreadable: string[] = [];
  async function loadOneByOne(errorOfAll: unknown): Promise<Student[]> {
    const readable: Student[] = [];
    for (const member of enrolled) {
      try {
        readable.push(...(await loadStudents([member])));
      } catch (error) {
        console.error(
          `Could not read the scores of member ${member.id} of class ${classId}:`,
          error,
        );
        unreadable.push(`${member.name}: ${reasonOf(error)}`);
      }
    }
    if (readable.length === 0) throw errorOfAll;
    return readable;
  }

  // One student's damaged row must not keep their classmates' scores from the LMS.
  const students = await loadStudents(enrolled).catch(loadOneByOne);
  const categories = categoriesOf(classRow, assignments);
  return { assignments, categories, enrolled, students, unreadable };
}
