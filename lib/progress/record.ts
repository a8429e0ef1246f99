import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import type { Report } from "@/lib/contract/report";
import { storeEvidence } from "./grade-evidence";
import { signGrade } from "./signature";

/** A submission that this process has claimed, for as long as its lease lasts. */
export interface GradingJob {
  readonly submissionId: string;
  readonly userId: string;
  readonly lab: string;
  readonly labVersion: string;
  readonly filesHash: string;
  readonly files: Readonly<Record<string, string>>;
  /** The stored files cannot be read, so `files` is empty. */
  readonly isDamaged?: boolean;
  readonly seed: number;
  readonly attempts: number;
  readonly browserTraceHash: string | null;
  readonly leaseOwner: string;
  /** Its sender had a costly run recently. */
  readonly slowLane?: boolean;
}

export interface Recorded {
  /** False when the lease had passed to somebody else: this report is dropped, theirs counts. */
  readonly recorded: boolean;
  readonly diverged: boolean;
}

/**
 * Whether the browser's run of the same files, version and seed had a different trace. Only passes
 * are compared, because other runs may be cut short at different points.
 */
function hasDiverged(job: GradingJob, report: Report): boolean {
  return (
    report.verdict === "passed" &&
    job.browserTraceHash !== null &&
    report.labVersion === job.labVersion &&
    report.seed === job.seed &&
    report.traceHash !== job.browserTraceHash
  );
}

/** Records a grade, exactly once: in one transaction the lease ends, the signed grade and its evidence are written, and a first pass is noted. */
export async function recordGrade(
  db: Database,
  gradeKey: string,
  job: GradingJob,
  report: Report,
): Promise<Recorded> {
  const { submissionId, userId, lab } = job;
  const text = JSON.stringify(report);
  const { verdict } = report;
  const signature = signGrade(gradeKey, {
    submissionId,
    userId,
    lab,
    filesHash: job.filesHash,
    verdict,
    report: text,
  });
  const diverged = hasDiverged(job, report);
  const now = new Date();
  return db.$sql.transaction(async (tx) => {
    const ended = await tx.run(sql`
      UPDATE "Submission" SET "status" = 'done', "leaseOwner" = NULL, "leaseUntil" = NULL
      WHERE "id" = ${submissionId} AND "status" = 'running' AND "leaseOwner" = ${job.leaseOwner}`);
    if (ended !== 1) return { recorded: false, diverged };
    await tx.run(sql`
      INSERT INTO "Grade" ("submissionId", "verdict", "report", "traceHash", "fuel", "engine", "signature", "diverged", "createdAt")
      VALUES (${submissionId}, ${verdict}, ${text}, ${report.traceHash}, ${Math.round(report.fuel)}, ${report.engine},
        ${signature}, ${diverged}, ${now})`);
    await storeEvidence(tx, submissionId, report, now);
    // Gradebooks read a summary of each student's grades, which is now out of date.
    await tx.run(sql`
      INSERT INTO "Transcript" AS known ("userId") VALUES (${userId})
      ON CONFLICT ("userId") DO UPDATE SET "revision" = known."revision" + 1, "stale" = TRUE`);
    if (verdict === "passed") {
      await tx.run(sql`
        INSERT INTO "LabPass" ("userId", "lab", "labVersion", "submissionId", "passedAt")
        VALUES (${userId}, ${lab}, ${report.labVersion}, ${submissionId}, ${now})
        ON CONFLICT DO NOTHING`);
    }
    return { recorded: true, diverged };
  });
}
