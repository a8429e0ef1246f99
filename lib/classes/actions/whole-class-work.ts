/**
 * Work that every section gets is for the whole class. Its last assignment then also covers the
 * students outside those sections (see `coversAllBut` in ../model/audience.ts). That is stored,
 * because a section that is added later could not be told from one that was left out on purpose.
 */
import { greatest, group } from "d3-array";
import { keepAssignments } from "../members/section-change";
import { listedStudents, type Scope } from "../model/access";
import { type AssignmentRow, loadAssignmentRows } from "../model/assignment-rows";
import { appliesTo, joinSections } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";

/** Wraps an action that can add or delete a section's assignment, or move its due date. */
export function withWholeClassCovered<Input, Output>(
  run: (scope: Scope, input: Input) => Promise<Output>,
) {
  return async (scope: Scope, input: Input): Promise<Output> => {
    const before = await loadByItem(scope);
    const output = await run(scope, input);
    const after = await loadByItem(scope);
    if (after.size === 0) return output;

    const rosterSections = await scope.db.classMember.groupBy({
      by: ["section"],
      where: {
        classId: scope.classId,
        ...listedStudents,
        ...entriesThatAre.present,
        section: { not: "" },
      },
    });
    for (const [item, rows] of after) {
      const earlier = before.get(item) ?? [];
      await updateCover(scope, earlier, rows, isForWholeClass(earlier, rows, rosterSections));
    }
    return output;
  };
}

type Rows = readonly AssignmentRow[];

async function loadByItem({ db, classId }: Scope): Promise<Map<string, Rows>> {
  const rows = (await loadAssignmentRows(db, classId)).filter(({ section }) => section !== "");
  return group(rows, ({ item }) => item);
}

const findCover = (rows: Rows) => rows.find(({ coversAllBut }) => coversAllBut !== null);

/** The roster decides only when the work gains or loses a section, and not at each later edit. */
function isForWholeClass(
  before: Rows,
  after: Rows,
  rosterSections: readonly { section: string }[],
): boolean {
  const hasLostNone = before.every(({ id }) => after.some((row) => row.id === id));
  if (hasLostNone && findCover(before)) return true;
  if (hasLostNone && before.length === after.length) return false;

  const hasAssignment = (student: { section: string }) =>
    after.some(({ section }) => appliesTo({ section }, student));
  return after.length > 1 && rosterSections.every(hasAssignment);
}

async function updateCover(
  scope: Scope,
  before: Rows,
  after: Rows,
  isCovered: boolean,
): Promise<void> {
  const last = greatest(after, ({ dueAt }) => dueAt?.getTime() ?? Infinity);
  const former = findCover(before);
  for (const row of after) {
    const coversAllBut = isCovered && row === last ? joinSections(after) : null;
    if (coversAllBut === row.coversAllBut) continue;
    await scope.db.assignment.update({ where: { id: row.id }, data: { coversAllBut } });
    if (row.id === former?.id) await keepBegunWork(scope, former, { ...row, coversAllBut });
  }
}

/** Answers, overrides and extensions belong to one assignment, so a student who has any keeps it. */
async function keepBegunWork(
  { db, classId }: Scope,
  before: AssignmentRow,
  after: AssignmentRow,
): Promise<void> {
  const some = { assignmentId: after.id };
  const students = await db.classMember.findMany({
    where: {
      classId,
      role: "student",
      OR: [
        { sittings: { some } },
        { draws: { some } },
        { extensions: { some } },
        { adjustments: { some: { ...some, undoneAt: null } } },
      ],
    },
    select: { id: true, section: true },
  });
  const losing = students.filter((each) => appliesTo(before, each) && !appliesTo(after, each));
  await keepAssignments(
    db,
    losing.map(({ id }) => ({ memberId: id, assignment: after })),
  );
}
