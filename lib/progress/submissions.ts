import * as z from "zod";
import { countAttempt, type Limit, limits } from "@/lib/auth/rate-limit";
import { requireRole, type Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { newId, nothing, sql, type Statements } from "@/lib/db/sql";
import { withoutDiagnosis } from "@/lib/contract/mission-score";
import type { Report, SourceFiles, Verdict } from "@/lib/contract/report";
import { listReportedStages } from "@/lib/contract/report-stages";
import { Problem } from "@/lib/i18n/problem";
import { checkFiles, type FileLimits, hashPacked, packFiles, unpackFiles } from "./files";
import { ownSubmissions } from "./own-submissions";
import { nextTurn } from "./queue-order";
import { gradeIsGenuine } from "./signature";
import { readReport } from "./stored-report";

/** What a submission needs to know of its lab. */
export interface SubmittableLab {
  readonly id: string;
  readonly version: string;
  readonly files: readonly { readonly path: string; readonly readonly?: boolean }[];
  readonly starter: SourceFiles;
  readonly fileLimits?: FileLimits;
  /** Applies on top of the usual rate limits, if grading this is expensive. */
  readonly rateLimit?: Limit;
}

export interface SubmissionInput {
  readonly files: SourceFiles;
  /** Of the browser's own run of these files, if there was one: its trace's hash, its lab version and its seed. Never a verdict. */
  readonly browserRun?:
    { readonly traceHash: string; readonly labVersion: string; readonly seed: number } | undefined;
}

export interface SubmissionView {
  readonly id: string;
  readonly lab: string;
  readonly labVersion: string;
  readonly state: "queued" | "running" | "graded";
  /** The server failed to grade it, and will try again by itself. */
  readonly delayed?: true;
  /** Ms since the epoch. */
  readonly at: number;
  /** A re-grade has copied older code into it, so `at` is not the time of the student's work. */
  readonly isCopy?: true;
  readonly verdict?: Verdict;
  readonly gradedAt?: number;
  /** The browser's run of the same files had a different trace. That is a bug of the site. */
  readonly diverged?: boolean;
}

export interface SubmissionResult extends SubmissionView {
  /** Whether the grade's signature is right. */
  readonly genuine?: boolean;
  readonly report?: Report;
  /** It failed, and the viewer has passed an earlier version of the lab but not this one. */
  readonly passedEarlierVersion?: true;
  /** With `passedEarlierVersion`, these are the ids of the stages that the latest pass had. */
  readonly passedStages?: readonly string[];
}

export interface SubmissionDetail extends SubmissionResult {
  readonly files: SourceFiles;
}

/**
 * The seed of every graded run. It is fixed, so that the same files cannot pass or fail by luck, or
 * pass with a seed that the student has searched for.
 */
export const recordSeed = 1;

/**
 * Stores files for grading; durable when it resolves. The same files of the same lab version are one submission: the earlier
 * one is returned, and run again only if its grade was our own failure. The caller wakes the queue.
 * Throws `too-large`, `wrong-files`, `too-many-requests`.
 */
export async function submit(
  db: Database,
  viewer: Viewer,
  lab: SubmittableLab,
  input: SubmissionInput,
): Promise<SubmissionView> {
  checkFiles(input.files, lab.fileLimits);
  const files = packFiles(filesOfLab(lab, input.files));
  const filesHash = hashPacked(files);
  const find = async (on: Statements) => {
    const [row] = await on.rows(
      submissionRow,
      sql`
      SELECT ${rowColumns} FROM "Submission" s ${joinGrades}
      WHERE "userId" = ${viewer.id} AND "lab" = ${lab.id} AND "labVersion" = ${lab.version} AND "filesHash" = ${filesHash}`,
    );
    return row;
  };
  const earlier = await find(db.$sql);
  if (earlier) await redateIfNeeded(db, viewer.id, earlier);
  if (earlier && earlier.verdict !== "error")
    return viewOf(earlier.verdict ? earlier : await retryNow(db, earlier));
  if (lab.rateLimit) await countAttempt(db, lab.rateLimit, viewer.id);
  await countAttempt(db, limits.submission, viewer.id);
  await countAttempt(db, limits.submissionDay, viewer.id);
  const run = input.browserRun;
  const comparable = run !== undefined && run.labVersion === lab.version && run.seed === recordSeed;
  const stored = await db.$sql.transaction(async (tx) => {
    if (earlier) await runAgain(tx, earlier.id, viewer.id);
    else {
      const { turn, share } = await nextTurn(tx, viewer.id);
      // After the same click twice, the other request may have stored it.
      await tx.run(sql`
        INSERT INTO "Submission" ("id", "userId", "lab", "labVersion", "files", "filesHash", "seed", "browserTraceHash", "turn", "share", "createdAt")
        VALUES (${newId()}, ${viewer.id}, ${lab.id}, ${lab.version}, ${files}, ${filesHash}, ${recordSeed},
          ${comparable ? run.traceHash : null}, ${turn}, ${share}, ${new Date()})
        ON CONFLICT ("userId", "lab", "labVersion", "filesHash") DO NOTHING`);
    }
    return find(tx);
  });
  // The account was deleted in the meantime.
  if (!stored) throw new Problem("not-found");
  return viewOf(stored);
}

/**
 * Gives the present time to a submission that the student sends again, in two cases. A re-grade's
 * copy counts in only one class, and now becomes their own attempt. A time in the future is from
 * before the clock was set back.
 */
async function redateIfNeeded(db: Database, userId: string, earlier: Row): Promise<void> {
  const { id, copyOf, createdAt } = earlier;
  if (copyOf === null && createdAt.getTime() <= Date.now()) return;
  const where = { rerunId: id, copied: true };
  await db.$transaction(async (tx) => {
    await tx.transcript.updateMany({
      where: { userId },
      data: { stale: true, revision: { increment: 1 } },
    });
    await tx.regrade.updateMany({ where, data: { copied: false } });
    await tx.submission.updateMany({ where: { id }, data: { createdAt: new Date() } });
  });
}

/** Ends the delay of a submission that waits for a retry after a failure of the site. */
async function retryNow(db: Database, row: Row): Promise<Row> {
  const { count } = await db.submission.updateMany({
    where: { id: row.id, status: "queued", leaseUntil: { not: null } },
    data: { leaseUntil: null },
  });
  return count === 0 ? row : { ...row, leaseUntil: null };
}

async function runAgain(tx: Statements, id: string, userId: string): Promise<void> {
  const removed = await tx.run(
    sql`DELETE FROM "Grade" WHERE "submissionId" = ${id} AND "verdict" = 'error'`,
  );
  if (removed === 0) return;
  const { turn, share } = await nextTurn(tx, userId);
  await tx.run(sql`
    UPDATE "Submission" SET "status" = 'queued', "attempts" = 0, "leaseOwner" = NULL, "leaseUntil" = NULL,
      "turn" = ${turn}, "share" = ${share}
    WHERE "id" = ${id}`);
}

/**
 * Returns exactly the lab's files: the editable ones as sent, and the read-only ones from the
 * starter.
 */
function filesOfLab(lab: SubmittableLab, sent: SourceFiles): SourceFiles {
  const paths = new Set(lab.files.map((file) => file.path));
  if (Object.keys(sent).some((path) => !paths.has(path))) throw new Problem("wrong-files");
  return Object.fromEntries(
    lab.files.map(({ path, readonly }) => {
      const text = readonly ? lab.starter[path] : sent[path];
      if (text === undefined) throw new Problem("wrong-files", { missing: path });
      return [path, text];
    }),
  );
}

const joinGrades = sql`LEFT JOIN "Grade" g ON g."submissionId" = s."id"`;
const ownWithGrades = ({ id }: Viewer) => sql`${ownSubmissions(id)} s ${joinGrades}`;
const copyOf = sql`(SELECT MIN(r."originalId") FROM "Regrade" r WHERE r."rerunId" = s."id" AND r."copied")`;
/** Without files and report, which are large. */
const rowColumns = sql`"id", "lab", "labVersion", "status", "leaseUntil", s."createdAt", ${copyOf} AS "copyOf", "verdict", g."createdAt" AS "gradedAt", "diverged"`;

const ungradedRow = z.object({
  id: z.string(),
  lab: z.string(),
  labVersion: z.string(),
  status: z.string(),
  leaseUntil: z.date().nullable(),
  createdAt: z.date(),
  copyOf: z.string().nullable(),
  verdict: z.null(),
});
const gradedRow = ungradedRow.extend({
  verdict: z.enum(["passed", "failed", "error"]),
  gradedAt: z.date(),
  diverged: z.boolean(),
});
const submissionRow = z.discriminatedUnion("verdict", [ungradedRow, gradedRow]);
const resultRow = z.discriminatedUnion("verdict", [
  ungradedRow,
  gradedRow.extend({ filesHash: z.string(), report: z.string(), signature: z.string() }),
]);
const passRow = z.object({ labVersion: z.string(), report: z.string() });
const filesRow = z.object({ files: z.string() });
type Row = z.infer<typeof submissionRow>;

function viewOf(row: Row): SubmissionView {
  const state = row.verdict ? "graded" : row.status === "running" ? "running" : "queued";
  return {
    id: row.id,
    lab: row.lab,
    labVersion: row.labVersion,
    state,
    at: row.createdAt.getTime(),
    ...(row.copyOf && { isCopy: true as const }),
    ...(state === "queued" && row.leaseUntil && { delayed: true as const }),
    ...(row.verdict && {
      verdict: row.verdict,
      gradedAt: row.gradedAt.getTime(),
      diverged: row.diverged,
    }),
  };
}

/** The viewer's submissions, newest first; of one lab if named. */
export async function listSubmissions(
  db: Database,
  viewer: Viewer,
  lab?: string,
): Promise<readonly SubmissionView[]> {
  const rows = await db.$sql.rows(
    submissionRow,
    sql`
    SELECT ${rowColumns} FROM ${ownWithGrades(viewer)}
    ${lab ? sql`WHERE "lab" = ${lab}` : nothing}
    ORDER BY s."createdAt" DESC, "id" DESC LIMIT 200`,
  );
  return rows.map(viewOf);
}

/** One of the viewer's submissions with its report; throws `not-found` for anybody else's. */
export async function getResult(
  db: Database,
  viewer: Viewer,
  gradeKey: string,
  id: string,
): Promise<SubmissionResult> {
  const [row] = await db.$sql.rows(
    resultRow,
    sql`
    SELECT ${rowColumns}, "filesHash", "report", "signature" FROM ${ownWithGrades(viewer)}
    WHERE "id" = ${id}`,
  );
  if (!row) throw new Problem("not-found");
  if (row.verdict === null) return viewOf(row);
  const signed = { ...row, submissionId: id, userId: viewer.id };
  return {
    ...viewOf(row),
    genuine: gradeIsGenuine(gradeKey, signed, row.signature),
    report: withoutDiagnosis(readReport(row.report)),
    ...(row.verdict === "failed" && (await findEarlierPass(db, viewer, row))),
  };
}

/**
 * Finds the latest pass before a failed submission, unless the submission's own version was passed
 * too. A pass that a class has replaced with its re-grade does not count.
 */
async function findEarlierPass(
  db: Database,
  viewer: Viewer,
  failed: Row,
): Promise<Pick<SubmissionResult, "passedEarlierVersion" | "passedStages"> | undefined> {
  // A pass of the same version sorts first.
  const [pass] = await db.$sql.rows(
    passRow,
    sql`
    SELECT "labVersion", "report" FROM ${ownWithGrades(viewer)}
    WHERE "lab" = ${failed.lab} AND "verdict" = 'passed' AND s."createdAt" <= ${failed.createdAt}
      AND NOT EXISTS (SELECT 1 FROM "ReplacedGrade" WHERE "submissionId" = s."id")
    ORDER BY "labVersion" = ${failed.labVersion} DESC, s."createdAt" DESC, "id" DESC LIMIT 1`,
  );
  if (!pass || pass.labVersion === failed.labVersion) return undefined;
  return { passedEarlierVersion: true, passedStages: listReportedStages(readReport(pass.report)) };
}

/** As {@link getResult}, with the files. */
export async function getSubmission(
  db: Database,
  viewer: Viewer,
  gradeKey: string,
  id: string,
): Promise<SubmissionDetail> {
  const [row] = await db.$sql.rows(
    filesRow,
    sql`SELECT "files" FROM ${ownSubmissions(viewer.id)} s WHERE "id" = ${id}`,
  );
  if (!row) throw new Problem("not-found");
  return { ...(await getResult(db, viewer, gradeKey, id)), files: unpackFiles(row.files) };
}

export interface Divergence {
  readonly submissionId: string;
  readonly lab: string;
  readonly labVersion: string;
  readonly engine: string;
  readonly browserTraceHash: string | null;
  readonly traceHash: string;
  readonly at: number;
}

/** For admins: grades where browser and server disagreed about the same files. Each one is a fault of ours. */
export async function listDivergences(
  db: Database,
  viewer: Viewer,
): Promise<readonly Divergence[]> {
  requireRole(viewer, "admin");
  const rows = await db.grade.findMany({
    where: { diverged: true },
    orderBy: { createdAt: "desc" },
    take: 100,
    omit: { report: true },
    include: { submission: { omit: { files: true } } },
  });
  return rows.map(({ submission, ...grade }) => ({
    submissionId: grade.submissionId,
    lab: submission.lab,
    labVersion: submission.labVersion,
    engine: grade.engine,
    browserTraceHash: submission.browserTraceHash,
    traceHash: grade.traceHash,
    at: grade.createdAt.getTime(),
  }));
}
