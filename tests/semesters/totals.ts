/**
 * The rules that a registrar expects totals to follow. These checks read only the scores and totals that people see,
 * and the stored points and excuses. They use none of the code that computes a score.
 */
import { sum } from "d3-array";
import Papa from "papaparse";
import { expect } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { csvWriters } from "@/lib/classes/reports/csv";
import type { Gradebook, GradebookRow } from "@/lib/classes/scoring/gradebook";

/** The students' own steps, and the server's grading of their work. */
const studentSteps = [
  "submit",
  "finish",
  "abandon",
  "sitExam",
  "sendExamLate",
  "handIn",
  "openExamResults",
  "answerSet",
  "checkSet",
  "handInSet",
  "openSetResults",
  "leave",
  "rejoin",
  "grade",
];

/** Two rows with the same terms have the same work, points, due dates and excuses. */
function describeTerms({ results }: GradebookRow): string {
  return JSON.stringify(
    results.map((it) => it && [it.maximum, it.dueAt, it.makeUpOpensAt, it.status === "excused"]),
  );
}

function expectAtLeast(more: GradebookRow, fewer: GradebookRow, subject: string): void {
  const hasAtLeast = more.results.every(
    (it, at) => (it?.score ?? 0) >= (fewer.results[at]?.score ?? 0),
  );
  if (!hasAtLeast || describeTerms(more) !== describeTerms(fewer)) return;
  expect(more.percent ?? 0, `the total of ${subject}`).toBeGreaterThanOrEqual(fewer.percent ?? 0);
}

/** More points never give a lower total, and no student takes work out of their total. */
export function expectFairTotals(step: string, before: Gradebook, after: Gradebook): void {
  for (const row of after.rows)
    for (const other of after.rows) expectAtLeast(row, other, "a student with more points");

  if (![...studentSteps, "mark", "importScores"].includes(step)) return;
  for (const row of after.rows) {
    const earlier = before.rows.find(({ student }) => student.id === row.student.id);
    if (!earlier) continue;
    expectAtLeast(row, earlier, "a student who has lost no point");
    if (studentSteps.includes(step))
      expect(row.maximum, "the work in a student's total").toBeGreaterThanOrEqual(earlier.maximum);
  }
}

/** At the end, each student's maximum is the points of all their work that is not excused. */
export async function expectEverythingCounts(
  { db, classId }: Scope,
  book: Gradebook,
): Promise<void> {
  const assignments = await db.assignment.findMany({
    where: { classId },
    include: {
      adjustments: { where: { undoneAt: null }, orderBy: [{ createdAt: "asc" }, { id: "asc" }] },
    },
  });
  const csv = csvWriters.short(book, book.rows, "en");
  const { data } = Papa.parse<Record<string, string>>(csv, { header: true, skipEmptyLines: true });

  for (const [index, { student, results, total, maximum }] of book.rows.entries()) {
    const ownIds = book.assignments.filter((_, at) => results[at]).map(({ id }) => id);
    const owed = assignments.filter(({ id, adjustments }) => {
      const latest = adjustments.findLast(({ memberId }) => memberId === student.id);
      return ownIds.includes(id) && latest?.hundredths !== null;
    });
    expect(maximum, "the final maximum").toBe(sum(owed, ({ points }) => points));
    expect(total, "the final total").toBeCloseTo(sum(results, (each) => each?.score));
    expect(data[index]).toMatchObject({ Total: String(total), Maximum: String(maximum) });
  }
}
