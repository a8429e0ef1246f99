import { requireRole, type Viewer } from "@/lib/auth/viewer";
import { withoutDiagnosis } from "@/lib/contract/mission-score";
import type { Database } from "@/lib/db";
import { dailyReviewRows } from "./daily-reviews";
import { exportedDraws } from "./export-draws";
import { ownChangesFilter, ownSubmissionsFilter } from "./own-submissions";
import { readReport } from "./stored-report";

/** How many rows are read at a time. A submission's report can take two megabytes. */
const pageSizes = { revisions: 20, submissions: 5, items: 100 } as const;

/**
 * Practice on the seed of an exam's task is judged like that task, so its report says whether a
 * diagnosis is right. Without that part, the signature no longer matches.
 */
function withoutSolution<Grade extends { report: string }>(grade: Grade): Grade {
  const report = readReport(grade.report);
  const shown = withoutDiagnosis(report);
  return shown === report ? grade : { ...grade, report: JSON.stringify(shown) };
}

/**
 * Yields everything that is stored about the viewer, except the password's hash, as pieces of one
 * JSON text. Years of submissions would not fit into the server's memory.
 */
export async function* exportAccount(db: Database, viewer: Viewer): AsyncGenerator<string, void> {
  const ownSubmissionsWhere = await ownSubmissionsFilter(db, viewer.id);
  const { seedsOf, keysOf, awaitsResults } = await exportedDraws(db, viewer.id);

  const user = await db.user.findUniqueOrThrow({
    where: { id: viewer.id },
    omit: { passwordHash: true, sessionVersion: true },
    include: {
      accounts: true,
      drafts: true,
      lessons: true,
      answers: true,
      stages: true,
      passes: { where: { submission: ownSubmissionsWhere } },
      referenceViews: true,
      bugDraws: true,
      memberships: {
        include: {
          class: { select: { name: true } },
          extensions: true,
          keptAssignments: true,
          adjustments: true,
          // A decision about an exam can reveal its solutions.
          classChanges: { where: await ownChangesFilter(db, viewer.id) },
          scoreChanges: { include: { change: { select: { kind: true, createdAt: true } } } },
          archivedResults: true,
          comments: true,
        },
      },
      comments: true,
      classNotes: true,
      claims: { select: { id: true } },
      adjustmentsMade: true,
      classChangesMade: true,
      classRemovals: true,
    },
  });

  const head = JSON.stringify({
    format: "reconcile-export-1",
    exportedAt: new Date().toISOString(),
    ...user,
    memberships: user.memberships.map((entry) => ({ ...entry, missionSeeds: seedsOf(entry.id) })),
    reviews: await dailyReviewRows(db, viewer),
  });
  // The object's closing brace is cut off, so that the long lists can follow.
  yield `${head.slice(0, -1)},"revisions":`;
  yield* streamJsonList(pageSizes.revisions, (page) =>
    db.draftRevision.findMany({ where: { userId: viewer.id }, orderBy: { id: "asc" }, ...page }),
  );

  yield `,"helpRequests":`;
  yield* streamJsonList(pageSizes.revisions, (page) =>
    db.helpRequest.findMany({ where: { userId: viewer.id }, orderBy: { id: "asc" }, ...page }),
  );

  yield `,"items":`;
  yield* streamJsonList(pageSizes.items, async ({ take, cursor }) => {
    const rows = await db.workItem.findMany({
      where: { userId: viewer.id, key: { gt: cursor?.id ?? "" }, text: { not: "null" } },
      orderBy: { key: "asc" },
      take,
    });
    return rows.map(({ key, text, savedAt }) => ({
      id: key,
      text: JSON.parse(text) as string,
      savedAt,
    }));
  });

  yield `,"submissions":`;
  yield* streamJsonList(pageSizes.submissions, async (page) => {
    const rows = await db.submission.findMany({
      where: ownSubmissionsWhere,
      orderBy: { id: "asc" },
      omit: { leaseOwner: true, leaseUntil: true },
      include: { grade: true, regrades: true },
      ...page,
    });
    return rows.map((row) =>
      awaitsResults && row.grade ? { ...row, grade: withoutSolution(row.grade) } : row,
    );
  });

  yield `,"missionRuns":`;
  yield* streamJsonList(pageSizes.submissions, async (page) => {
    const rows = await db.missionRun.findMany({
      where: { draw: { member: { userId: viewer.id } } },
      include: { finalReplay: true },
      orderBy: { id: "asc" },
      ...page,
    });
    return rows.map((row) => ({ ...row, ...keysOf(row.drawId) }));
  });
  yield "}";
}

type Page = {
  readonly take: number;
  readonly skip?: number;
  readonly cursor?: { readonly id: string };
};

/** A JSON list of rows, read page by page. */
async function* streamJsonList<Row extends { readonly id: string }>(
  take: number,
  read: (page: Page) => Promise<readonly Row[]>,
): AsyncGenerator<string, void> {
  yield "[";
  let last: string | undefined;
  for (;;) {
    const rows: readonly Row[] = await read(
      last === undefined ? { take } : { take, skip: 1, cursor: { id: last } },
    );
    for (const row of rows) {
      yield `${last === undefined ? "" : ","}${JSON.stringify(row)}`;
      last = row.id;
    }
    if (rows.length < take) break;
  }
  yield "]";
}

/** For admins: what the site holds, in numbers. */
export async function siteNumbers(
  db: Database,
  viewer: Viewer,
): Promise<{ users: number; submissions: number; waiting: number; diverged: number }> {
  requireRole(viewer, "admin");
  const [users, submissions, waiting, diverged] = await Promise.all([
    db.user.count(),
    db.submission.count(),
    db.submission.count({ where: { status: { not: "done" } } }),
    db.grade.count({ where: { diverged: true } }),
  ]);
  return { users, submissions, waiting, diverged };
}
