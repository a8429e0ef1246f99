/** Describes a student's drafts and submissions by fingerprints, so that pages can compare them. */
import { LRUCache } from "lru-cache";
import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import { describeCode, type StagedLab } from "@/lib/contract/stage-code";
import type { AccountCode, DraftCode } from "@/lib/contract/unsubmitted";
import type { Database } from "@/lib/db";
import { listOf, sql } from "@/lib/db/sql";
import { tryUnpackFiles } from "./files";

type Lab = StagedLab & { readonly id: string; readonly version: string };

const codeRow = z.object({ lab: z.string(), filesHash: z.string() });
const draftRow = codeRow.extend({ files: z.string() });
const submissionRow = codeRow.extend({ labVersion: z.string() });
type Row = z.infer<typeof codeRow>;

/** A description depends only on the lab and the files, so no entry is ever out of date. */
const descriptions = new LRUCache<string, DraftCode>({ max: 50_000 });

/** Returns the viewer's code by the id of each lab. It takes at most three queries for all of them. */
export async function loadAccountCode(
  db: Database,
  viewer: Viewer,
  labs: readonly Lab[],
): Promise<Map<string, AccountCode>> {
  if (labs.length === 0) return new Map();

  const labsById = new Map(labs.map((lab) => [lab.id, lab]));
  const keyOf = ({ lab, filesHash }: Row): string =>
    `${lab} ${labsById.get(lab)!.version} ${filesHash}`;
  const own = sql`"userId" = ${viewer.id} AND "lab" IN ${listOf([...labsById.keys()])}`;

  const drafts = await db.$sql.rows(
    draftRow,
    sql`SELECT "lab", "filesHash", "files" FROM "Draft" WHERE ${own}`,
  );
  const allSubmissions = await db.$sql.rows(
    submissionRow,
    sql`
    SELECT "lab", "filesHash", "labVersion" FROM "Submission" s WHERE ${own}
      AND NOT EXISTS (SELECT 1 FROM "Grade" g WHERE g."submissionId" = s."id" AND g."verdict" = 'error')`,
  );
  const submissions = allSubmissions.filter(
    (row) => row.labVersion === labsById.get(row.lab)!.version,
  );

  // A student may have hundreds of submissions, so the files of each are read only once.
  const unread = submissions.filter((row) => !descriptions.has(keyOf(row)));
  const where = {
    userId: viewer.id,
    lab: { in: [...labsById.keys()] },
    filesHash: { in: unread.map((row) => row.filesHash) },
  };
  const select = { lab: true, filesHash: true, files: true };
  const read = unread.length > 0 ? await db.submission.findMany({ where, select }) : [];

  for (const row of [...drafts, ...read]) {
    if (descriptions.has(keyOf(row))) continue;
    const files = tryUnpackFiles(row.files, `${row.lab} by user ${viewer.id}`);
    if (files) descriptions.set(keyOf(row), describeCode(labsById.get(row.lab)!, files));
  }

  const describe = (rows: readonly Row[], lab: string): DraftCode[] =>
    rows.flatMap((row) => (row.lab === lab && descriptions.get(keyOf(row))) || []);
  return new Map(
    labs.map(({ id }) => {
      const [draft] = describe(drafts, id);
      const submitted = describe(submissions, id).map(({ fingerprint }) => fingerprint);
      return [id, { draft, submitted: [...new Set(submitted)] }];
    }),
  );
}
