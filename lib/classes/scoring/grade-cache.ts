/**
 * A grade cache holds one user's graded attempts. A gradebook cannot read and verify every
 * report of a class, so each grade's signature is verified once, and its outcome is added to the
 * grade cache. The grade cache is signed too, so that nobody can forge a pass by editing it.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import { group } from "d3-array";
import { ignoreFullDisk } from "@/lib/db/outage";
import { readReport } from "@/lib/progress/stored-report";
import { listFaultyStages } from "@/lib/contract/stages";
import { tryUnpackFiles } from "@/lib/progress/files";
import { gradeIsGenuine } from "@/lib/progress/signature";
import { splitIntoBatches } from "../basics/batches";
import { runJobs } from "../basics/jobs";
import type { ClassSite } from "../model/access";
import { listFailures, markBegunStages } from "./failures";
import { outcomeOf } from "./outcome";
import { countMatches, type StageMatches } from "./reference-share";
import { seal, type Sealed, unseal } from "./seal";
import { type Attempt, attemptsIn, everyClass, summarize } from "./summary";
import { copyWholeLabShares } from "./whole-lab-share";

type Store = Pick<ClassSite, "db" | "gradeKey" | "catalog" | "loadCodeMatcher">;
type GradeCache = Pick<Sealed, "labs" | "attempts">;

/** One part of each student's grade cache, up to date, by user id. */
export async function readGradeCaches<Part extends keyof GradeCache>(
  store: Store,
  userIds: readonly string[],
  part: Part,
): Promise<Map<string, GradeCache[Part]>> {
  const found = new Map<string, GradeCache[Part]>();
  for (const batch of splitIntoBatches(userIds, 250)) {
    const rows = await store.db.transcript.findMany({
      where: { userId: { in: batch } },
      select: { userId: true, stale: true, labs: part === "labs", attempts: part === "attempts" },
    });
    const fresh = rows.filter(({ stale }) => !stale);
    const sealed = new Map(fresh.map((row) => [row.userId, row[part]]));
    for (const userId of batch) {
      const stored = unseal(store.gradeKey, userId, part, sealed.get(userId));
      if (stored) {
        found.set(userId, stored);
        continue;
      }
      // The grade cache is missing, stale or wrongly signed.
      const refreshed = await refreshGradeCache(store, userId);
      found.set(userId, refreshed[part]);
    }
  }
  return found;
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
  const jobs = stale.map(({ userId }) => ({
    description: `refresh the results of user ${userId}`,
    run: () => refreshGradeCache(store, userId),
  }));
  await runJobs(jobs, signal);
}

/** Brings the grade caches of some of a class's students up to date. */
export async function refreshStudentGradeCaches(
  store: Store,
  seats: { classId: string; id: { in: string[] } | undefined },
): Promise<void> {
  const user = { OR: [{ transcript: null }, { transcript: { stale: true } }] };
  const stale = await store.db.classMember.findMany({
    where: { ...seats, user },
    select: { userId: true },
  });
  for (const { userId } of stale) if (userId) await refreshGradeCache(store, userId);
}

async function refreshGradeCache(store: Store, userId: string): Promise<GradeCache> {
  const { db, gradeKey } = store;
  await yieldToRequests();
  // On a full disk, the cache is computed without being stored.
  const row =
    (await db.transcript.findUnique({ where: { userId } })) ??
    (await db.transcript
      .upsert({ where: { userId }, create: { userId }, update: { stale: true } })
      .catch(ignoreFullDisk));
  const stored = unseal(gradeKey, userId, "attempts", row?.attempts);
  const verified = await loadVerifiedAttempts(store, userId, stored ?? []);
  const withShares = stored
    ? verified
    : copyWholeLabShares(gradeKey, userId, row?.attempts, verified);
  const dated = await withRegrades(store, userId, withShares);
  const { attempts, isComplete } = await withReferenceMatches(store, markBegunStages(dated));
  const cache = { attempts, labs: summarize(attemptsIn(everyClass, attempts)) };
  if (!row) return cache;

  // Each new grade changes the row's revision. If one has arrived during this refresh, the update
  // matches no row, so the grade cache stays stale and is refreshed again later.
  await db.transcript
    .updateMany({
      where: { userId, revision: row.revision },
      data: {
        stale: !isComplete,
        labs: seal(gradeKey, userId, "labs", cache.labs),
        attempts: seal(gradeKey, userId, "attempts", attempts),
      },
    })
    .catch(ignoreFullDisk);
  return cache;
}

/** All of a user's attempts, oldest first. Only those that the grade cache lacks are verified. */
async function loadVerifiedAttempts(
  store: Store,
  userId: string,
  stored: readonly Attempt[],
): Promise<Attempt[]> {
  const graded = await store.db.submission.findMany({
    where: { userId, grade: { verdict: { not: "error" } } },
    select: { id: true, createdAt: true },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  });
  const known = new Map(stored.map((attempt) => [attempt.id, attempt]));
  const newIds = graded.map(({ id }) => id).filter((id) => !known.has(id));
  for (const batch of splitIntoBatches(newIds, 20))
    for (const attempt of await verifyGrades(store, batch)) known.set(attempt.id, attempt);
  return graded.flatMap(({ id, createdAt }) => {
    const attempt = known.get(id);
    const at = createdAt.getTime();
    return attempt ? { ...attempt, at, storedAt: at } : [];
  });
}

/**
 * A re-grade grades the code of an earlier submission, its original, again. It must not make the
 * student late. So for each class that asked for it, this records when the earliest original was
 * submitted.
 */
async function withRegrades(
  { db }: Store,
  userId: string,
  attempts: readonly Attempt[],
): Promise<Attempt[]> {
  const allLinks = await db.regrade.findMany({ where: { original: { userId } } });
  const linksByRerun = group(allLinks, ({ rerunId }) => rerunId);
  const times = new Map(attempts.map(({ id, at }) => [id, at]));
  return attempts.map((attempt) => {
    const links = linksByRerun.get(attempt.id)?.filter(({ originalId }) => times.has(originalId));
    if (links === undefined) return { ...attempt, regraded: undefined, regradedIn: undefined };
    const regradedIn: Record<string, number> = {};
    for (const { classId, originalId } of links) {
      const earliestSoFar = regradedIn[classId] ?? attempt.at;
      regradedIn[classId] = Math.min(earliestSoFar, times.get(originalId)!);
    }
    // If the student also submitted this code to the newer version, it remains their own attempt.
    const isCopy = links.some(({ copied }) => copied);
    return { ...attempt, regraded: isCopy ? true : undefined, regradedIn };
  });
}

/**
 * Measures how much of an attempt's code matches the lab's reference solution, so that staff can see
 * copied work. Only milestones, the attempts that earn points, are measured, and each only once.
 * The result is incomplete if a lab cannot be measured now.
 */
async function withReferenceMatches(
  { db, loadCodeMatcher }: Store,
  attempts: Attempt[],
): Promise<{ attempts: Attempt[]; isComplete: boolean }> {
  if (!loadCodeMatcher) return { attempts, isComplete: true };

  let isComplete = true;
  const matches = new Map<string, StageMatches>();
  const classIds = attempts.flatMap(({ regradedIn = {} }) => Object.keys(regradedIn));
  const summaries = [...new Set([everyClass, ...classIds])].flatMap((classId) =>
    Object.entries(summarize(attemptsIn(classId, attempts))),
  );
  for (const [lab, { milestones }] of summaries) {
    for (const { id, referenceMatches, referenceShare } of milestones) {
      const isMeasured = (referenceMatches ?? referenceShare) !== undefined || matches.has(id);
      if (isMeasured) continue;
      const row = await db.submission.findUnique({ where: { id }, select: { files: true } });
      const files = row && tryUnpackFiles(row.files, `submission ${id}`);
      if (!files) continue;
      const match = await loadCodeMatcher(lab);
      if (match) matches.set(id, countMatches(match(files)));
      else isComplete = false;
    }
  }

  const measured = attempts.map((each) =>
    matches.has(each.id) ? { ...each, referenceMatches: matches.get(each.id) } : each,
  );
  return { attempts: measured, isComplete };
}

/** Returns the attempts whose grades have a genuine signature. */
async function verifyGrades({ db, gradeKey, catalog }: Store, ids: string[]): Promise<Attempt[]> {
  const signed = { id: true, userId: true, lab: true, filesHash: true } as const;
  const rows = await db.submission.findMany({
    where: { id: { in: ids } },
    select: { ...signed, files: true, createdAt: true, grade: true },
  });
  return rows.flatMap(({ grade, files, ...row }) => {
    if (!grade) return [];
    if (!gradeIsGenuine(gradeKey, { ...row, ...grade }, grade.signature)) {
      console.error(
        `The grade of submission ${row.id} does not count, because its signature is wrong. The row is damaged or edited, or GRADE_SECRET has changed.`,
      );
      return [];
    }
    const report = readReport(grade.report);
    const lab = catalog.labs.get(row.lab);
    // The score comes from the signed report alone, so it stays right if the files are damaged.
    const sources = lab && tryUnpackFiles(files, `submission ${row.id}`);
    const failures = lab && sources ? listFailures(report, lab, sources) : [];
    const faulty = lab && sources ? listFaultyStages(lab, sources, report) : [];
    const at = row.createdAt.getTime();
    return { id: row.id, lab: row.lab, at, ...outcomeOf(report), failures, faulty };
  });
}
