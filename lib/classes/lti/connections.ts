/** A class's LMS courses, as its instructors see and manage them. */
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { listedStudents, requireInstructor, type Scope } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { readCategories } from "../model/categories";
import { scopes } from "./claims";
import {
  canCreateColumns,
  type Column,
  columnFor,
  type Course,
  isGranted,
  type WantedColumn,
  wantedColumns,
  weightedTotalId,
} from "./columns";
import { listTypedGrades, type TypedGrades } from "./typed-grades";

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
  /** The weighted total is "missing" if the LMS does not let us create its column. */
  readonly total: "unweighted" | "sent" | "missing";
  /** Whether the LMS lets us read its grades, which shows us the typed ones. */
  readonly canReadGrades: boolean;
  readonly typed: TypedGrades;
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
  const isWeighted = readCategories(classRow.categories).length > 0;
  const courses: Connection[] = [];
  for (const course of rows) {
    const enrolled = new Set(course.enrollments.map(({ memberId }) => memberId));
    const ownStudents = students.filter(({ id }) => enrolled.has(id));
    const total = isWeighted ? findTotal(course) : "unweighted";
    const wanted = isWeighted ? [] : wantedColumns(assignments, ownStudents);
    const { id, title, syncAt, syncedAt, error } = course;
    courses.push({
      id,
      title,
      syncAt,
      syncedAt,
      error,
      platform: course.platform.name,
      total,
      canReadGrades: isGranted(course, scopes.results),
      typed: await listTypedGrades(scope, id),
      ...findColumnProblems(course, wanted),
    });
  }
  const enrollments = rows.flatMap((course) => course.enrollments);
  const matched = new Set(enrollments.map(({ memberId }) => memberId));
  return { courses, unmatched: students.filter(({ id }) => !matched.has(id)).length };
}

type CourseWithColumns = Course & { readonly columns: readonly Column[] };

function findTotal(course: CourseWithColumns): Connection["total"] {
  const hasColumn = columnFor(course.columns, weightedTotalId) !== undefined;
  return hasColumn || canCreateColumns(course) ? "sent" : "missing";
}

function findColumnProblems(
  course: CourseWithColumns,
  wanted: readonly WantedColumn[],
): Pick<Connection, "withoutColumn" | "duplicated"> {
  const columnsFor = ({ resourceId }: WantedColumn) =>
    course.columns.filter((column) => column.resourceId === resourceId);
  const linksFor = (wantedColumn: WantedColumn) =>
    columnsFor(wantedColumn).filter(({ linked }) => linked);
  const missing = wanted.filter((wantedColumn) => columnsFor(wantedColumn).length === 0);
  const duplicated = wanted.filter((wantedColumn) => linksFor(wantedColumn).length > 1);
  return {
    withoutColumn: canCreateColumns(course) ? [] : missing.map(({ label }) => label),
    duplicated: duplicated.map(({ label }) => label),
  };
}

export async function disconnectCourse(scope: Scope, { courseId }: CourseChoice): Promise<void> {
  const { id: classId } = await requireInstructor(scope);
  await scope.db.ltiCourse.deleteMany({ where: { classId, id: courseId } });
}
