/** Turns a user's grades into attempts. Each report is read once, and its signature is verified. */
import { group, index } from "d3-array";
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { readLargeRows } from "@/lib/db/large-rows";
import { gradeIsGenuine } from "@/lib/progress/signature";
import { readReport } from "@/lib/progress/stored-report";
import { splitIntoBatches } from "../basics/batches";
import { takeTurns } from "../basics/take-turns";
import type { ClassSite } from "../model/access";
import { CodeReader } from "./code-reader";
import { markBegunStages } from "./failures";
import { outcomeOf } from "./outcome";
import type { Attempt } from "./summary";

type Store = Pick<ClassSite, "db" | "gradeKey" | "catalog" | "loadCodeMatcher">;

interface GradedSubmission {
  readonly id: string;
  readonly userId: string;
  readonly lab: string;
  readonly filesHash: string;
  readonly createdAt: Date;
}

type RegradeLink = Awaited<ReturnType<Database["regrade"]["findFirstOrThrow"]>>;

/** One user's graded submissions, oldest first, and the re-grades among them. */
export interface GradeList {
  readonly submissions: readonly GradedSubmission[];
  readonly regrades: readonly RegradeLink[];
}

/** A report can take megabytes. */
const reportBatchSize = 10;

/** Returns a function that gives the list of one of these users. */
export async function loadGradeLists(
  db: Database,
  userIds: readonly string[],
): Promise<(userId: string) => GradeList> {
  const ofUsers = { userId: { in: [...userIds] } };
  const submissions = await db.submission.findMany({
    where: { ...ofUsers, grade: { verdict: { not: "error" } } },
    select: { id: true, userId: true, lab: true, filesHash: true, createdAt: true },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  });
  const regrades = await db.regrade.findMany({ where: { original: ofUsers } });

  const ownerById = new Map(submissions.map(({ id, userId }) => [id, userId]));
  const submissionsOf = group(submissions, ({ userId }) => userId);
  const regradesOf = group(regrades, ({ originalId }) => ownerById.get(originalId));
  return (userId) => ({
    submissions: submissionsOf.get(userId) ?? [],
    regrades: regradesOf.get(userId) ?? [],
  });
}

export function listUnread(
  { submissions }: GradeList,
  stored: readonly Attempt[],
): GradedSubmission[] {
  const ids = new Set(stored.map(({ id }) => id));
  return submissions.filter(({ id }) => !ids.has(id));
}

interface Reading {
  /** The attempts whose reports need not be read again. */
  readonly stored: readonly Attempt[] | undefined;
  /** The `referenceShare` of the others, by id. */
  readonly shares: ReadonlyMap<string, number | undefined> | undefined;
  /** No files are read, so the new attempts have no failures and no matches with the reference. */
  readonly skipsCode: boolean | undefined;
}

/**
 * All of a user's attempts, oldest first. They are incomplete if a lab's code cannot be measured now.
 *
 * Each lab is finished before the next one is read. Its reports and files are then garbage while
 * they are still young. Collecting them later would cost a server as much as all the reading.
 */
export async function readAttempts(
  store: Store,
  { submissions, regrades }: GradeList,
  reading: Reading,
): Promise<{ attempts: Attempt[]; isComplete: boolean }> {
  const storedByLab = group(reading.stored ?? [], ({ lab }) => lab);
  const byId = new Map<string, Attempt>();
  let isComplete = true;
  for (const [lab, ofLab] of group(submissions, (each) => each.lab)) {
    const code = reading.skipsCode ? undefined : new CodeReader(store);
    const list = { submissions: ofLab, regrades };
    const read = await readLab(store, list, { ...reading, stored: storedByLab.get(lab) }, code);
    const measured = await code?.addReferenceMatches(markBegunStages(read));
    for (const attempt of measured?.attempts ?? read) byId.set(attempt.id, attempt);
    if (measured?.isComplete === false) isComplete = false;
  }
  return { attempts: submissions.flatMap(({ id }) => byId.get(id) ?? []), isComplete };
}

async function readLab(
  store: Store,
  list: GradeList,
  { stored = [], shares }: Reading,
  code: CodeReader | undefined,
): Promise<Attempt[]> {
  const known = new Map(stored.map((attempt) => [attempt.id, attempt]));
  for (const batch of splitIntoBatches(listUnread(list, stored), reportBatchSize)) {
    await takeTurns();
    const reports = await loadGenuineReports(store, batch);
    const findings = await code?.findFailures(reports);
    for (const { id, lab, report } of reports) {
      const found = findings?.get(id) ?? { failures: [], faulty: [] };
      const referenceShare = shares?.get(id);
      known.set(id, { referenceShare, id, lab, at: 0, ...outcomeOf(report), ...found });
    }
  }

  const attempts = list.submissions.flatMap(({ id, createdAt }) => {
    const attempt = known.get(id);
    const at = createdAt.getTime();
    return attempt ? { ...attempt, at, storedAt: at } : [];
  });
  return withRegrades(attempts, list.regrades);
}

/** Leaves out the grades whose signature is wrong. */
async function loadGenuineReports(
  { db, gradeKey }: Store,
  submissions: readonly GradedSubmission[],
): Promise<(GradedSubmission & { report: Report })[]> {
  const rows = await readLargeRows(
    db.grade.findMany({
      where: { submissionId: { in: submissions.map(({ id }) => id) } },
      select: { submissionId: true, verdict: true, report: true, signature: true },
    }),
  );
  const grades = index(rows, ({ submissionId }) => submissionId);

  return submissions.flatMap((submission) => {
    const grade = grades.get(submission.id);
    if (!grade) return [];
    if (gradeIsGenuine(gradeKey, { ...submission, ...grade }, grade.signature))
      return { ...submission, report: readReport(grade.report) };
    console.error(
      `The grade of submission ${submission.id} does not count, because its signature is wrong. The row is damaged or edited, or GRADE_SECRET has changed.`,
    );
    return [];
  });
}

/**
 * A re-grade grades the code of an earlier submission, its original, again. It must not make the
 * student late. So for each class that asked for it, this records when the earliest original was
 * submitted.
 */
function withRegrades(attempts: readonly Attempt[], allLinks: readonly RegradeLink[]): Attempt[] {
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
