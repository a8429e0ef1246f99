/** The evidence that a student's grades give, whichever way they submitted. */
import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import { type Evidence, wholeLab } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import { isMissionLab } from "@/lib/contract/mission";
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { createJsonReader } from "@/lib/db/json-column";
import { nothing, sql, type Statements } from "@/lib/db/sql";
import { ownSubmissions } from "./own-submissions";
import { readReport } from "./stored-report";

export interface GradeEvidence {
  readonly submissionId: string;
  readonly lab: string;
  readonly evidence: readonly Evidence[];
}

export const readStoredEvidence = createJsonReader<Evidence[]>("GradeEvidence.evidence");
const evidenceRow = z.object({
  submissionId: z.string(),
  lab: z.string(),
  evidence: z.string().nullable(),
});
const gradeRow = z.object({ report: z.string(), createdAt: z.date() });

/** Stores a grade's evidence, and returns it. It stores nothing if the grade has been deleted. */
export async function storeEvidence(
  on: Statements,
  submissionId: string,
  report: Report,
  gradedAt: Date,
): Promise<Evidence[]> {
  const evidence = evidenceOf(report, gradedAt);
  await on.run(sql`
    INSERT INTO "GradeEvidence" ("submissionId", "evidence")
    SELECT "submissionId", ${JSON.stringify(evidence)} FROM "Grade" WHERE "submissionId" = ${submissionId}
    ON CONFLICT DO NOTHING`);
  return evidence;
}

function evidenceOf(report: Report, gradedAt: Date): Evidence[] {
  const all = readEvidence(report, { source: "server", at: gradedAt.getTime() });
  // The results of a mission's parts may tell a student the solution of an exam's task.
  return isMissionLab(report.lab) ? all.filter(({ stage }) => stage === wholeLab) : all;
}

/** The evidence of each of the viewer's grades, oldest first. With `lab`, only of that lab's. */
export async function listGradeEvidence(
  db: Database,
  viewer: Viewer,
  lab?: string,
): Promise<GradeEvidence[]> {
  const rows = await db.$sql.rows(
    evidenceRow,
    sql`
    SELECT g."submissionId", s."lab", e."evidence"
    FROM ${ownSubmissions(viewer.id)} s
    JOIN "Grade" g ON g."submissionId" = s."id" AND g."verdict" <> 'error'
    LEFT JOIN "GradeEvidence" e ON e."submissionId" = s."id"
    ${lab ? sql`WHERE s."lab" = ${lab}` : nothing}
    ORDER BY s."createdAt", s."id"`,
  );
  const found: GradeEvidence[] = [];
  for (const { evidence: stored, ...grade } of rows) {
    const evidence =
      stored === null ? await deriveEvidence(db, grade.submissionId) : readStoredEvidence(stored);
    found.push({ ...grade, evidence });
  }
  return found;
}

/** A grade from before release 1.4 gets its evidence when its student next needs it. */
async function deriveEvidence(db: Database, submissionId: string): Promise<Evidence[]> {
  const [grade] = await db.$sql.rows(
    gradeRow,
    sql`SELECT "report", "createdAt" FROM "Grade" WHERE "submissionId" = ${submissionId}`,
  );
  if (!grade) return [];
  const report = readReport(grade.report);
  const stored = storeEvidence(db.$sql, submissionId, report, grade.createdAt);
  return (await stored.catch(ignoreFullDisk)) ?? evidenceOf(report, grade.createdAt);
}
