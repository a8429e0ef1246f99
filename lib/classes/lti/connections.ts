/** A class's LMS courses, as its instructors see and manage them. */
import { group } from "d3-array";
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { listedStudents, requireInstructor, type Scope } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { readCategories } from "../model/categories";
import { scopes } from "./claims";
import { isGranted, wantedColumns, weightedColumns } from "./columns";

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
  const matched = new Set<string>();
  const courses = rows.map((course): Connection => {
    const enrolled = new Set(course.enrollments.map(({ memberId }) => memberId));
    for (const id of enrolled) matched.add(id);
    const own = students.filter(({ id }) => enrolled.has(id));
    const wanted = [...wantedColumns(assignments, own), ...weighted];
    const columns = group(course.columns, ({ resourceId }) => resourceId);
    const links = (resourceId: string) =>
      columns.get(resourceId)?.filter(({ linked }) => linked) ?? [];
    const canCreate = course.lineItemsUrl !== null && isGranted(course, scopes.columns);
    const { id, title, syncAt, syncedAt, error } = course;
    return {
      id,
      title,
      syncAt,
      syncedAt,
      error,
      platform: course.platform.name,
      withoutColumn: wanted
        .filter(({ resourceId }) => !canCreate && !columns.has(resourceId))
        .map(({ label }) => label),
      duplicated: wanted
        .filter(({ resourceId }) => links(resourceId).length > 1)
        .map(({ label }) => label),
    };
  });
  return { courses, unmatched: students.filter(({ id }) => !matched.has(id)).length };
}

export async function disconnectCourse(scope: Scope, { courseId }: CourseChoice): Promise<void> {
  const { id: classId } = await requireInstructor(scope);
  await scope.db.ltiCourse.deleteMany({ where: { classId, id: courseId } });
}
