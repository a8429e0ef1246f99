/** Moves a class from the rules of ../scoring/former-rules.ts to today's, and records the effect. */
import { max } from "d3-array";
import type { Job } from "../basics/jobs";
import { dueMinuteMs, minuteMs, toLocalTime } from "../basics/time";
import { addEntry, type Detail, nameAssignment } from "../history/entries";
import { recordScores } from "../history/record";
import { compareTotals } from "../history/scores";
import type { ClassRow, ClassSite } from "../model/access";
import type { Assignment } from "../model/assignments";
import { findDefaultCategory } from "../model/categories";
import { forScoresOnly } from "../scoring/grade-cache";
import { columnOf, type Gradebook, loadGradebook, loadGradebookWith } from "../scoring/gradebook";

/** One job for each running class that still has the former rules. */
export async function listRuleChanges(site: ClassSite): Promise<Job[]> {
  const classes = await site.db.class.findMany({ where: running, select: { id: true } });
  return classes.map(({ id }) => ({
    description: `apply the current rules for totals to class ${id}`,
    run: () => recordRuleChange(site, id),
  }));
}

const running = { hasFormerRules: true, archivedAt: null };

async function recordRuleChange(site: ClassSite, classId: string): Promise<void> {
  const kind = "new-rules";
  await recordScores(site, { classId, listsEveryTotal: true }, async (inside) => {
    // Another process may have been first.
    const classRow = await inside.db.class.findFirst({ where: { id: classId, ...running } });
    if (!classRow) return;
    const values = await adoptCurrentRules(inside, classRow);
    await addEntry(inside.db, { classId }, { kind, values });
  });
  // A class in which nothing has changed needs no entry.
  await site.db.classChange.deleteMany({
    where: { classId, kind, scores: { none: {} }, detail: JSON.stringify({ values: [] }) },
  });
}

/** Returns the dates and categories that work has got. The caller has locked the class. */
export async function adoptCurrentRules(
  site: ClassSite,
  classRow: ClassRow,
): Promise<Detail["values"]> {
  const book = await loadGradebook(site, classRow);
  await site.db.class.update({ where: { id: classRow.id }, data: { hasFormerRules: false } });
  return [...(await dateMarkedColumns(site, book)), ...describeNewCategories(book)];
}

async function dateMarkedColumns(site: ClassSite, book: Gradebook): Promise<Detail["values"]> {
  const values = [];
  for (const { column, dueAt } of await findColumnDates(site, book)) {
    await site.db.assignment.update({ where: { id: column.id }, data: { dueAt: new Date(dueAt) } });
    const after = toLocalTime(dueAt, book.class.timeZone).replace("T", " ");
    values.push({ field: "due" as const, after, subject: nameAssignment(column) });
  }
  return values;
}

interface ColumnDate {
  readonly column: Assignment;
  readonly dueAt: number;
  readonly emptyRows: number;
}

/**
 * Hand-marked columns had no date, and without one their scores would leave the totals. So a column
 * in which most students have a score becomes due at its latest one. Any other is still under way.
 */
async function findColumnDates({ db }: ClassSite, book: Gradebook): Promise<ColumnDate[]> {
  const dates = [];
  for (const column of book.assignments.filter(({ kind }) => kind === "manual")) {
    const cells = columnOf(book, column.id).filter(({ student }) => student.leftAt === null);
    const emptyRows = cells.filter(({ result }) => result.status === "unmarked").length;
    const entries = await db.adjustment.findMany({
      where: { assignmentId: column.id, undoneAt: null, hundredths: { not: null } },
      select: { createdAt: true },
    });
    const latest = max(entries, ({ createdAt }) => createdAt.getTime());
    if (latest === undefined || 2 * emptyRows > cells.length) continue;

    const dueAt = Math.floor(latest / minuteMs) * minuteMs - dueMinuteMs;
    dates.push({ column, dueAt, emptyRows });
  }
  return dates;
}

function describeNewCategories({ categories, assignments }: Gradebook): Detail["values"] {
  const category = findDefaultCategory(categories);
  if (!category) return [];
  return assignments
    .filter(({ id, points }) => points > 0 && !categories.some((it) => it.assignmentIds.has(id)))
    .map((each) => ({ field: "category", after: category.name, subject: nameAssignment(each) }));
}

/** Tells the host, before an update, which scores today's rules will change in a class. */
export async function previewRuleChange(site: ClassSite, classRow: ClassRow): Promise<string[]> {
  if (!classRow.hasFormerRules || classRow.archivedAt) return [];
  const reader = forScoresOnly(site);
  const before = await loadGradebook(reader, classRow);
  const dates = await findColumnDates(site, before);
  const assignments = before.assignments.map((each) => ({
    ...each,
    dueAt: dates.find(({ column }) => column.id === each.id)?.dueAt ?? each.dueAt,
  }));
  const upgraded = { ...classRow, hasFormerRules: false };
  const after = await loadGradebookWith(reader, upgraded, assignments);

  const lines = dates.filter(({ emptyRows }) => emptyRows > 0).map(describeNewZeros);
  const changed = compareTotals(before, after).length;
  if (changed === 0) return lines;
  return [
    ...lines,
    `The new rules for totals change the percentage of ${changed} of ${after.rows.length} students. The class's History will list them.`,
  ];
}

function describeNewZeros({ column, emptyRows }: ColumnDate): string {
  const zeros =
    emptyRows === 1 ? "1 empty row becomes a zero" : `${emptyRows} empty rows become zeros`;
  return `${nameAssignment(column).en}: This column gets a due date in the past, so ${zeros}.`;
}
