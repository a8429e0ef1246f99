/** A class's LMS courses, as its instructors see and manage them. */
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { listedStudents, requireInstructor, type Scope } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { readCategories } from "../model/categories";
import { scopes } from "./claims";
import {
  type Column,
  type Course,
  isGranted,
  type WantedColumn,
  wantedColumns,
  weightedColumns,
} from "./columns";

/** Without an id, an action applies to all of the class's courses. */
export const courseChoice = z.object({ courseId: z.string().max(200).optional() });
export type CourseChoice = z.infer<typeof courseChoice>;

/** The caller has checked access. */
export async function chosenCourses({ db, classId }: Scope, { courseId }: CourseChoice) {
  const courses = await db.ltiCourse.findMany({
    where: { classId, id: courseId },
    include: { platform: true },
  });
  if (courses.length === 0) throw new Problem("lti-no-service");
  return courses;
}

export interface Connection {
  readonly id: string;
  readonly title: string;
  readonly platform: string;
  readonly syncAt: Date;
  readonly syncedAt: Date | null;
  readonly error: string | null;
  /** Assignments that have no column, where the LMS does not let us create one. */
  readonly withoutColumn: readonly Text[];
  /** Assignments with more than one graded link. */
  readonly duplicated: readonly Text[];
}

export async function getConnections(
  scope: Scope,
): Promise<{ courses: Connection[]; unmatched: number }> {
  const { db, classId } = scope;
  const classRow = await requireInstructor(scope);
  const rows = await db.ltiCourse.findMany({
    where: { classId },
    include: {
      platform: true,
      columns: true,
      enrollments: true,
    },
    orderBy: [{ title: "asc" }, { id: "asc" }],
  });
  const assignments = await loadAssignments(scope, classId);
  const students = await db.classMember.findMany({
    where: { classId, ...listedStudents },
    select: { id: true, section: true },
  });
  const weighted = weightedColumns(readCategories(classRow.categories));
  const courses = rows.map((course): Connection => {
    const enrolled = new Set(course.enrollments.map(({ memberId }) => memberId));
    const ownStudents = students.filter(({ id }) => enrolled.has(id));
    const wanted = [...wantedColumns(assignments, ownStudents), ...weighted];
    const { id, title, syncAt, syncedAt, error } = course;
    const platform = course.platform.name;
    return { id, title, syncAt, syncedAt, error, platform, ...findColumnProblems(course, wanted) };
  });
  const enrollments = rows.flatMap((course) => course.enrollments);
  const matched = new Set(enrollments.map(({ memberId }) => memberId));
  return { courses, unmatched: students.filter(({ id }) => !matched.has(id)).length };
}

function findColumnProblems(
  course: Course & { readonly columns: readonly Column[] },
  wanted: readonly WantedColumn[],
): Pick<Connection, "withoutColumn" | "duplicated"> {
  const columnsFor = ({ resourceId }: WantedColumn) =>
    course.columns.filter((column) => column.resourceId === resourceId);
  const linksFor = (wantedColumn: WantedColumn) =>
    columnsFor(wantedColumn).filter(({ linked }) => linked);
  const missing = wanted.filter((wantedColumn) => columnsFor(wantedColumn).length === 0);
  const duplicated = wanted.filter((wantedColumn) => linksFor(wantedColumn).length > 1);
  const canCreate = course.lineItemsUrl !== null && isGranted(course, scopes.columns);
  return {
    withoutColumn: canCreate ? [] : missing.map(({ label }) => label),
    duplicated: duplicated.map(({ label }) => label),
  };
}

export async function disconnectCourse(scope: Scope, { courseId }: CourseChoice): Promise<void> {
  const { id: classId } = await requireInstructor(scope);
  await scope.db.ltiCourse.deleteMany({ where: { classId, id: courseId } });
}
