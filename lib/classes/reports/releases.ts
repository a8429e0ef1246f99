/** Lists the work that is past due, and whose solution an instructor can now release. */
import { group } from "d3-array";
import type { Text } from "@/lib/contract/text";
import { createNamer } from "../basics/namesakes";
import { isPastDue } from "../basics/time";
import { requireStaff, type Scope } from "../model/access";
import type { Assignment } from "../model/assignments";
import { isMission, mayWithhold } from "../model/kinds";
import { columnOf, loadGradebookWith } from "../scoring/gradebook";
import { couldEarnPoints } from "../secrecy/standing";

export interface ReleasableWork {
  readonly item: string;
  readonly title: Text;
  /** The names of the students who could earn points by handing in the solution now. */
  readonly stillEarning: readonly string[];
}

/** @param assignments all of the class's */
export async function listReleasableWork(
  scope: Scope,
  assignments: readonly Assignment[],
): Promise<ReleasableWork[]> {
  const classRow = await requireStaff(scope);
  // A stricter policy keeps a lab's solution closed whatever a class does.
  const opensLabs = (scope.references ?? "always") === "always";
  const offered = assignments.filter((each) => mayWithhold(each) && (opensLabs || isMission(each)));
  const pastDue = [...group(offered, ({ item }) => item).values()].filter(
    (sections) =>
      sections.some(({ withholdReference }) => withholdReference) &&
      sections.every(({ dueAt }) => isPastDue(Date.now(), dueAt)),
  );
  if (pastDue.length === 0) return [];

  const site = { ...scope, loadCodeMatcher: undefined };
  const book = await loadGradebookWith(site, classRow, pastDue.flat());
  const nameOf = createNamer(book.rows.map(({ student }) => student));
  const listEarning = (assignment: Assignment): string[] =>
    columnOf(book, assignment.id)
      .filter(({ student }) => !student.leftAt)
      .filter(({ result }) => couldEarnPoints({ assignment, result }, book.now, classRow.timeZone))
      .map(({ student }) => nameOf(student));
  return pastDue.map((sections) => ({
    item: sections[0]!.item,
    title: sections[0]!.title,
    stillEarning: sections.flatMap(listEarning).sort(),
  }));
}
