/**
 * The grades that somebody has typed in an LMS, and that differ from the gradebook's scores. After a
 * restore, the scores that we sent since the backup look the same. They stay too, because the LMS
 * may have the only copy of them.
 */
import { digestText } from "@/lib/contract/text-digest";
import { Problem } from "@/lib/i18n/problem";
import { type ClassSite, listedStudents, requireInstructor, type Scope } from "../model/access";
import { asUncertain, parseAccepted, saveAccepted, withTypedGrades } from "../model/lms-scores";
import { roundToHundredths } from "../scoring/result";
import { labelOf, loadColumns } from "./columns";

export interface TypedGrades {
  readonly columns: readonly {
    readonly url: string;
    readonly label: string;
    /** A grade is "score/maximum", or null if the cell was emptied. */
    readonly grades: readonly { readonly student: string; readonly grade: string | null }[];
  }[];
  /** Changes with the list. */
  readonly digest: string;
}

const roundGrade = (grade: string): string =>
  grade.split("/").map(Number).map(roundToHundredths).join("/");

async function loadTypedGrades({ db }: ClassSite, courseId: string) {
  const members = await db.classMember.findMany({
    where: { ...listedStudents, ...withTypedGrades, enrollments: { some: { courseId } } },
    select: { id: true, name: true, ltiScores: true },
    orderBy: [{ name: "asc" }, { id: "asc" }],
  });
  const students = members.map(({ id, name, ltiScores }) => ({
    id,
    name,
    accepted: parseAccepted(ltiScores),
  }));
  const columns = (await loadColumns(db, courseId)).flatMap((column) => {
    const grades = students.flatMap(({ name, accepted }) => {
      const grade = accepted.typed.get(column.url);
      if (grade === undefined) return [];
      return { student: name, grade: grade === "" ? null : roundGrade(grade) };
    });
    return grades.length > 0 ? { url: column.url, label: labelOf(column), grades } : [];
  });
  return { students, columns, digest: digestText(JSON.stringify(columns)) };
}

/** Lists them as the last round found them. The caller has checked access. */
export async function listTypedGrades(site: ClassSite, courseId: string): Promise<TypedGrades> {
  const { columns, digest } = await loadTypedGrades(site, courseId);
  return { columns, digest };
}

/** Counts them in all of a class's courses. */
export async function countTypedGrades(scope: Scope): Promise<number> {
  const { id: classId } = await requireInstructor(scope);
  const courses = await scope.db.ltiCourse.findMany({ where: { classId }, select: { id: true } });
  const lists = await Promise.all(courses.map(({ id }) => listTypedGrades(scope, id)));
  return countGrades(lists);
}

export function countGrades(lists: readonly TypedGrades[]): number {
  return lists.flatMap(({ columns }) => columns).flatMap(({ grades }) => grades).length;
}

/**
 * Records the listed grades as our own, so that the next round replaces them. A grade that has
 * changed again by then still stays.
 * @param seen the digest of the list that the instructor has confirmed
 */
export async function releaseTypedGrades(
  site: ClassSite,
  courseId: string,
  seen: string,
): Promise<void> {
  const { students, columns, digest } = await loadTypedGrades(site, courseId);
  if (digest !== seen) throw new Problem("lti-grades-changed");
  for (const { id, accepted } of students) {
    for (const { url } of columns) {
      const grade = accepted.typed.get(url);
      if (grade !== undefined) accepted.scores.set(url, asUncertain(grade));
      accepted.typed.delete(url);
    }
    await saveAccepted(site.db, id, accepted);
  }
}
