/** Compares a class with the reports that a release made on it. Releases have made them since 0.4.0. */
import { expect } from "vitest";
import { viewerOf } from "@/lib/auth/viewer";
import type { Scope } from "@/lib/classes/model/access";
import { isMission } from "@/lib/classes/model/kinds";
import { csvWriters } from "@/lib/classes/reports/csv";
import { type ExamOverview, getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getMissionOverview } from "@/lib/classes/reports/missions";
import { getGradebook, type Gradebook } from "@/lib/classes/scoring/gradebook";
import { getStudentResults } from "@/lib/classes/work/exam-results";
import { getStanding } from "@/lib/classes/work/missions";
import { asJson, type Expected, setDate } from "./released-site";

export type Report = Awaited<ReturnType<typeof reportOn>>;

export interface Reported extends Expected {
  /** The release's report while exams were running or scheduled. */
  readonly during: Report;
  /** Its report on the same rows five days later, when all exams had closed. */
  readonly after: Report;
}

/** No route sends the overview, so its fields may be renamed. The reports keep the old names. */
function withRecordedNames(exam: ExamOverview) {
  const tasks = exam.tasks.map((task) => ({ ...task, corrections: task.repairs }));
  return { ...exam, tasks, isAllOrNothing: exam.kind === "mission-exam" };
}

/** Releases before 1.4 had one title for pages and exports. Only the exports' title has to stay. */
export function withRecordedTitles(gradebook: Gradebook): Gradebook {
  const assignments = gradebook.assignments.map((each) => ({
    ...each,
    title: each.columnTitle,
    // The upgrade releases the solutions of the work that is past due on that day.
    withholdReference: each.withholdReference || each.releasedAt !== null,
  }));
  return { ...gradebook, assignments };
}

/** The class's scores, exams and LMS columns at the current date. */
export async function reportOn(teacher: Scope) {
  const { db } = teacher;
  const gradebook = await getGradebook(teacher);
  const csv = Object.fromEntries(
    Object.entries(csvWriters).map(([name, write]) => [
      name,
      write(gradebook, gradebook.rows, "en"),
    ]),
  );
  const exams = [];
  const papers = [];
  // A single mission is reported under `missions`.
  const withTasks = gradebook.assignments.filter((each) => each.kind === "exam");
  for (const id of new Set(withTasks.map(({ exam }) => exam))) {
    const exam = await getExamOverview(teacher, id);
    exams.push(withRecordedNames(exam));
    for (const { student } of exam.rows)
      papers.push(await getStudentResults(teacher, id, student.id));
  }
  const missions = [];
  for (const id of new Set(gradebook.assignments.filter(isMission).map(({ mission }) => mission))) {
    for (const { student, variant } of await getMissionOverview(teacher, id)) {
      if (!student.userId) continue;
      const viewer = viewerOf(await db.user.findUniqueOrThrow({ where: { id: student.userId } }));
      missions.push({ id, variant, standing: await getStanding({ ...teacher, viewer }, id) });
    }
  }
  const lms = await db.ltiCourse.findMany({
    include: {
      columns: { orderBy: { url: "asc" } },
      enrollments: {
        select: { member: { select: { id: true, ltiScores: true } } },
        orderBy: { memberId: "asc" },
      },
    },
  });
  return { gradebook: withRecordedTitles(gradebook), csv, exams, papers, missions, lms };
}

/** How many columns identify a student in each LMS's file. */
const identityColumns: Record<string, number> = { canvas: 5, moodle: 3 };

/** A release's files for an LMS have a column for each assignment, which today's omit beside a weighted total. */
export function withTodaysFiles(report: Report): Report {
  const files = Object.entries(report.csv).map(([format, text]) => {
    const count = identityColumns[format];
    if (!count || !/,Weighted total$/m.test(text)) return [format, text] as const;

    const beforeLastCell = new RegExp(`^((?:(?:"[^"]*"|[^,]*),){${count}}).*,`, "gm");
    return [format, text.replace(beforeLastCell, "$1")] as const;
  });
  return { ...report, csv: Object.fromEntries(files) };
}

/** Checks both reports, and returns the gradebook at the date of the first. */
export async function expectSameReports(
  teacher: Scope,
  { during, after }: Reported,
): Promise<Gradebook> {
  const report = await reportOn(teacher);
  expect(asJson(report)).toMatchObject(withTodaysFiles(during));
  setDate(after.gradebook.now);
  expect(asJson(await reportOn(teacher))).toMatchObject(withTodaysFiles(after));
  setDate(during.gradebook.now);
  return report.gradebook;
}
