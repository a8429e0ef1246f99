/**
 * A grade cache holds one user's graded attempts. A gradebook cannot read and verify every
 * report of a class, so each grade's signature is verified once, and its outcome is added to the
 * grade cache. The grade cache is signed too, so that nobody can forge a pass by editing it.
 */
import { join, sqltag } from "@prisma/client/runtime/client";
import { index, shuffle } from "d3-array";
import { ignoreFullDisk } from "@/lib/db/outage";
import { splitIntoBatches } from "../basics/batches";
import { runJobs } from "../basics/jobs";
import { takeTurns } from "../basics/take-turns";
import type { ClassSite } from "../model/access";
import { type GradeList, listUnread, loadGradeLists, readAttempts } from "./graded-attempts";
import { seal, type Sealed, unseal } from "./seal";
import { attemptsIn, everyClass, summarize } from "./summary";
import { readWholeLabShares } from "./whole-lab-share";

type Store = Pick<ClassSite, "db" | "gradeKey" | "catalog" | "loadCodeMatcher">;
export type GradeCache = Pick<Sealed, "labs" | "attempts">;

export interface CacheReader extends Store {
  /** See `forScoresOnly`. By user id. */
  readonly scoresOnly?: Map<string, GradeCache>;
}

/**
 * For one request that shows scores, but no flag for stuck students or copied code. Reading the
 * students' code takes most of a cache's time. So if a cache lacks many grades, this site reads only
 * their reports, keeps the result in `scoresOnly`, and leaves the cache to be rebuilt later.
 */
export function forScoresOnly<Site extends Store>(
  site: Site,
): Site & Pick<Required<CacheReader>, "scoresOnly"> {
  return { ...site, scoresOnly: new Map() };
}

const emptyCache: GradeCache = { labs: {}, attempts: [] };
const refreshBatchSize = 10;

/** One part of each student's grade cache, up to date, by user id. */
export async function readGradeCaches<Part extends keyof GradeCache>(
  store: CacheReader,
  userIds: readonly string[],
  part: Part,
): Promise<Map<string, GradeCache[Part]>> {
  const found = new Map<string, GradeCache[Part] | undefined>();
  for (const batch of splitIntoBatches(userIds, 250)) {
    const rows = await store.db.transcript.findMany({
      where: { userId: { in: batch }, stale: false },
      select: { userId: true, labs: part === "labs", attempts: part === "attempts" },
    });
    const sealed = new Map(rows.map((row) => [row.userId, row[part]]));
    for (const userId of batch) {
      const known = store.scoresOnly?.get(userId)?.[part];
      found.set(userId, known ?? unseal(store.gradeKey, userId, part, sealed.get(userId)));
    }
  }

  // These grade caches are missing, stale or wrongly signed.
  let outdated = userIds.filter((userId) => !found.get(userId));
  // In a new class, nobody has a cache, and storing all those empty ones would take seconds.
  if (outdated.length > refreshBatchSize) outdated = await keepSubmitters(store, outdated);
  // Requests and background jobs of any process may refresh the same class at once. Each takes the
  // users in a random order, and skips those that are done, so they share the work.
  for (const batch of splitIntoBatches(shuffle(outdated), refreshBatchSize)) {
    for (const [userId, cache] of await refreshGradeCaches(store, batch))
      found.set(userId, cache[part]);
  }
  return new Map(userIds.map((userId) => [userId, found.get(userId) ?? emptyCache[part]]));
}

async function keepSubmitters({ db }: Store, userIds: readonly string[]): Promise<string[]> {
  const submitters: string[] = [];
  for (const batch of splitIntoBatches(userIds, 250)) {
    const users = await db.user.findMany({
      where: { id: { in: batch }, submissions: { some: {} } },
      select: { id: true },
    });
    submitters.push(...users.map(({ id }) => id));
  }
  return submitters;
}

/**
 * Marks the grade caches that an earlier release wrote as stale. They are then rebuilt in the
 * background, and not while an instructor waits for the first gradebook after the upgrade.
 */
export async function markOutdatedGradeCaches({ db, gradeKey }: Store): Promise<void> {
  const fresh = await db.transcript.findMany({ where: { stale: false }, select: { userId: true } });
  for (const batch of splitIntoBatches(fresh, 250)) {
    const rows = await db.transcript.findMany({
      where: { userId: { in: batch.map(({ userId }) => userId) } },
      select: { userId: true, labs: true },
    });
    const outdated = rows.filter(({ userId, labs }) => !unseal(gradeKey, userId, "labs", labs));
    if (outdated.length === 0) continue;
    await db.transcript.updateMany({
      where: { userId: { in: outdated.map(({ userId }) => userId) } },
      data: { stale: true },
    });
  }
}

/** Catches up on students with new grades, so that an instructor rarely has to wait for it. */
export async function refreshStaleGradeCaches(store: Store, signal?: AbortSignal): Promise<void> {
  const stale = await store.db.transcript.findMany({
    where: { stale: true, user: { memberships: { some: { role: "student" } } } },
    select: { userId: true },
  });
  const jobs = shuffle(stale).map(({ userId }) => ({
    description: `refresh the results of user ${userId}`,
    run: () => readGradeCaches(store, [userId], "labs"),
  }));
  await runJobs(jobs, signal);
}

/** Brings the grade caches of some of a class's students up to date. */
export async function refreshStudentGradeCaches(
  store: Store,
  entries: { classId: string; id: { in: string[] } | undefined },
): Promise<void> {
  const user = { OR: [{ transcript: null }, { transcript: { stale: true } }] };
  const stale = await store.db.classMember.findMany({
    where: { ...entries, user },
    select: { userId: true },
  });
  const userIds = stale.flatMap(({ userId }) => userId ?? []);
  await readGradeCaches(store, userIds, "labs");
}

/** During the term, the background job leaves a cache at most about this many grades behind. */
const fewGrades = 3;

type CacheRow = Awaited<ReturnType<Store["db"]["transcript"]["findFirstOrThrow"]>>;
type CacheColumns = Pick<CacheRow, "stale"> & Partial<Pick<CacheRow, "labs" | "attempts">>;

async function refreshGradeCaches(
  store: CacheReader,
  userIds: string[],
): Promise<Map<string, GradeCache>> {
  await takeTurns();
  // Each new grade raises its user's revision, so the rows must exist and be read before the grades.
  const rows = await loadOrCreateRows(store, userIds);
  const listOf = await loadGradeLists(store.db, userIds);

  const caches = new Map<string, GradeCache>();
  const updates: { row: CacheRow; data: CacheColumns }[] = [];
  for (const userId of userIds) {
    const row = rows.get(userId);
    const { cache, data } = await computeGradeCache(store, userId, row, listOf(userId));
    caches.set(userId, cache);
    if (row && data) updates.push({ row, data });
  }
  // A statement for several rows would lock them in any order, and could deadlock with another.
  await Promise.all(updates.map(({ row, data }) => storeCache(store, row, data)));
  return caches;
}

/** If a grade has arrived since the row was read, it stays stale, and is refreshed again later. */
async function storeCache({ db }: Store, row: CacheRow, data: CacheColumns): Promise<void> {
  const { stale, labs = null, attempts = null } = data;
  const update = sqltag`
    UPDATE "Transcript"
    SET "stale" = ${stale}, "labs" = COALESCE(${labs}, "labs"), "attempts" = COALESCE(${attempts}, "attempts")
    WHERE "userId" = ${row.userId} AND "revision" = ${row.revision}`;
  await db.$executeRaw(update).catch(ignoreFullDisk);
}

/** On a full disk, a user may get no row. Their cache is then computed without being stored. */
async function loadOrCreateRows({ db }: Store, userIds: string[]): Promise<Map<string, CacheRow>> {
  const load = () => db.transcript.findMany({ where: { userId: { in: userIds } } });
  let rows = await load();
  if (rows.length < userIds.length) {
    const insert = sqltag`
      INSERT INTO "Transcript" ("userId") SELECT "id" FROM "User" WHERE "id" IN (${join(userIds)})
      ORDER BY "id" ON CONFLICT DO NOTHING`;
    await db.$executeRaw(insert).catch(ignoreFullDisk);
    rows = await load();
  }
  return index(rows, ({ userId }) => userId);
}

/** `data` has the columns to store. */
async function computeGradeCache(
  store: CacheReader,
  userId: string,
  row: CacheRow | undefined,
  list: GradeList,
): Promise<{ cache: GradeCache; data?: CacheColumns }> {
  const { gradeKey, scoresOnly } = store;
  const stored = unseal(gradeKey, userId, "attempts", row?.attempts);
  const labs = row?.stale === false && unseal(gradeKey, userId, "labs", row.labs);
  if (stored && labs) return { cache: { attempts: stored, labs } };

  const skipsCode = scoresOnly && listUnread(list, stored ?? []).length > fewGrades;
  const shares = stored ? undefined : readWholeLabShares(gradeKey, userId, row?.attempts);
  const { attempts, isComplete } = await readAttempts(store, list, { stored, shares, skipsCode });
  const cache = { attempts, labs: summarize(attemptsIn(everyClass, attempts)) };
  if (skipsCode) {
    scoresOnly.set(userId, cache);
    return row?.stale ? { cache } : { cache, data: { stale: true } };
  }

  const data = {
    stale: !isComplete,
    labs: seal(gradeKey, userId, "labs", cache.labs),
    attempts: seal(gradeKey, userId, "attempts", attempts),
  };
  return { cache, data };
}
