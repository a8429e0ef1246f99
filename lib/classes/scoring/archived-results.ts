/** Stores the results of an archived class, which are no longer computed. */
import type { Queryable } from "@/lib/db";
import { batches } from "../basics/batches";
import { type ClassSite, listedStudents } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { type Gradebook, loadGradebookWith, workOf } from "./gradebook";
import { seal } from "./seal";

/** Stores the results of the classes that an earlier release archived. */
export async function storeEarlierArchives(site: ClassSite): Promise<void> {
  // This filter matches a class that has students, and no stored results for any member.
  const members = { some: listedStudents, every: { archivedResults: null } };
  const classes = await site.db.class.findMany({ where: { archivedAt: { not: null }, members } });
  for (const classRow of classes) {
    // Those releases gave the same result to work that the course no longer has.
    const assignments = (await loadAssignments(site, classRow.id)).map((each) => ({
      ...each,
      leftOut: false,
    }));
    const book = await loadGradebookWith(site, classRow, assignments);
    await site.db.$transaction(async (tx) => {
      const where = { id: classRow.id, archivedAt: classRow.archivedAt };
      // This locks the class, which another process may be storing or restoring.
      await tx.class.updateMany({ where, data: where });
      const stillLacksResults = (await tx.class.count({ where: { ...where, members } })) > 0;
      if (stillLacksResults) await storeResults(tx, site.gradeKey, book);
    });
  }
}

export async function storeResults(
  tx: Queryable,
  gradeKey: string,
  book: Gradebook,
): Promise<void> {
  const rows = book.rows.map((row) => {
    const memberId = row.student.id;
    // Work that is on hold only until the server has verified it still gets its score.
    const final = workOf(book, row).filter(({ result }) => result.hold !== "verifying");
    const results = Object.fromEntries(
      final.map(({ assignment, result }) => [assignment.id, result]),
    );
    return { memberId, results: seal(gradeKey, memberId, "archived", results) };
  });
  for (const data of batches(rows, 100)) await tx.archivedResults.createMany({ data });
}
