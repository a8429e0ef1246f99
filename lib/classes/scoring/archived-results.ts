/**
 * Stores the results of an archived class. Its gradebook then shows the stored results instead of
 * computing them, so later changes to the course cannot alter them.
 */
import type { Queryable } from "@/lib/db";
import { splitIntoBatches } from "../basics/batches";
import { runJobs } from "../basics/jobs";
import { type ClassRow, type ClassSite, listedStudents, type Scope } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { type Gradebook, loadGradebookWith, workOf } from "./gradebook";
import { seal } from "./seal";

/** This filter matches a class that has students, and no stored results for any member. */
const members = { some: listedStudents, every: { archivedResults: null } };

/**
 * Stores the results of the archived classes that have none, because an older release archived
 * them, or because the site stopped before it had stored them.
 * Throws if that has failed for a class, after it has tried the others.
 */
export async function storeMissingArchives(site: ClassSite): Promise<void> {
  const classes = await site.db.class.findMany({ where: { archivedAt: { not: null }, members } });
  const failed = await runJobs(
    classes.map((classRow) => ({
      description: `store the results of the archived class ${classRow.id}`,
      run: () => storeArchive(site, classRow),
    })),
  );
  if (failed.length > 0) throw new Error(`${failed.length} of ${classes.length} classes failed.`);
}

/**
 * Stores the results of a class that has just been archived. Call this only after that has been
 * committed, so that the site confirms no work that the results lack.
 */
export async function freezeResults(scope: Scope): Promise<void> {
  const { db, classId } = scope;
  const where = { id: classId, archivedAt: { not: null }, members };
  if ((await db.class.count({ where })) === 0) return;

  // A class sees no submission that is dated after `archivedAt`. But one may have arrived while
  // the class was being archived, or before the clock was set back.
  const { _max: latest } = await db.submission.aggregate({
    where: { user: { memberships: { some: { classId } } } },
    _max: { createdAt: true },
  });
  const archivedAt = new Date(Math.max(Date.now(), Number(latest.createdAt)));
  const [classRow] = await db.class.updateManyAndReturn({ where, data: { archivedAt } });
  if (classRow) await storeArchive(scope, classRow);
}

async function storeArchive(site: ClassSite, classRow: ClassRow): Promise<void> {
  // `leftOut` marks an assignment that the course no longer has. Older releases scored it like
  // any other, so the flag is cleared to get the results that they showed.
  const assignments = (await loadAssignments(site, classRow.id)).map((each) => ({
    ...each,
    leftOut: each.leftOut && !classRow.hasFormerRules,
  }));
  const book = await loadGradebookWith(site, classRow, assignments);
  await site.db.$transaction(async (tx) => {
    const where = { id: classRow.id, archivedAt: classRow.archivedAt };
    // This update changes nothing, but it locks the class's row. Another process may be storing
    // the same results, or restoring the class from the archive.
    await tx.class.updateMany({ where, data: where });
    const stillLacksResults = (await tx.class.count({ where: { ...where, members } })) > 0;
    if (stillLacksResults) await storeResults(tx, site.gradeKey, book);
  });
}

async function storeResults(tx: Queryable, gradeKey: string, book: Gradebook): Promise<void> {
  const rows = book.rows.map((row) => {
    const memberId = row.student.id;
    // A result that waits for the server's grade is not stored. The gradebook keeps computing it,
    // so the student still gets the score when the grade arrives.
    const final = workOf(book, row).filter(({ result }) => result.hold !== "verifying");
    const results = Object.fromEntries(
      final.map(({ assignment, result }) => [assignment.id, result]),
    );
    return { memberId, results: seal(gradeKey, memberId, "archived", results) };
  });
  for (const data of splitIntoBatches(rows, 100)) await tx.archivedResults.createMany({ data });
}
