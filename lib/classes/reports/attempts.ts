import type { Viewer } from "@/lib/auth/viewer";
import { readReport } from "@/lib/progress/stored-report";
import { Problem } from "@/lib/i18n/problem";
import { unpackFiles } from "@/lib/progress/files";
import {
  type ClassSite,
  listedStudents,
  requireMember,
  requireStudent,
  type Scope,
} from "../model/access";
import { assignmentsOfLab } from "../model/catalog";
import { entriesThatAre } from "../model/entry-status";
import { getStudentRecord, listWorkInLab } from "./student-record";

/**
 * Loads one graded attempt, with its code, its report and the student's other attempts at the lab.
 * The attempt is found only if this class has assigned the lab to that student.
 */
export async function getAttempt(scope: Scope, id: string) {
  const { db } = scope;
  await requireMember(scope);
  const row = await db.submission.findUnique({ where: { id }, include: { grade: true } });
  if (!row?.grade) throw new Problem("not-found");
  const { student } = await requireStudent(scope, { userId: row.userId });
  const record = await getStudentRecord(scope, student.id);
  const history = record.attempts.filter(({ lab }) => lab === row.lab);
  const index = history.findIndex((each) => each.id === id);
  const attempt = history[index];
  if (!attempt) throw new Problem("not-found");
  const before = history[index - 1];
  const previous = before && (await db.submission.findUnique({ where: { id: before.id } }));
  return {
    student,
    attempt,
    history,
    work: listWorkInLab(record, row.lab),
    files: unpackFiles(row.files),
    report: readReport(row.grade.report),
    previousFiles: previous ? unpackFiles(previous.files) : undefined,
    comments: record.comments.filter(({ submissionId }) => submissionId === id),
  };
}

export type AttemptDetail = Awaited<ReturnType<typeof getAttempt>>;

/** The id of a class of the viewer's in which a submission is an attempt, and so has its page. */
export async function findClassOfAttempt(
  site: ClassSite,
  viewer: Viewer,
  id: string,
): Promise<string | undefined> {
  const { db } = site;
  const row = await db.submission.findUnique({
    where: { id },
    select: { userId: true, lab: true },
  });
  if (!row) return undefined;
  const entries = await db.classMember.findMany({
    where: {
      userId: viewer.id,
      ...entriesThatAre.present,
      class: {
        members: { some: { userId: row.userId, ...listedStudents } },
        assignments: { some: assignmentsOfLab(row.lab) },
      },
    },
    orderBy: { class: { createdAt: "desc" } },
  });
  for (const { classId } of entries) {
    try {
      await getAttempt({ ...site, viewer, classId }, id);
      return classId;
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
    }
  }
  return undefined;
}
