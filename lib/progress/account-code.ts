/** Describes a student's drafts and submissions by fingerprints, so that pages can compare them. */
import { LRUCache } from "lru-cache";
import type { Viewer } from "@/lib/auth/viewer";
import { describeCode, type StagedLab } from "@/lib/contract/stage-code";
import type { AccountCode, DraftCode } from "@/lib/contract/unsubmitted";
import type { Database } from "@/lib/db";
import { tryUnpackFiles } from "./files";

type Lab = StagedLab & { readonly id: string; readonly version: string };

interface Row {
  readonly lab: string;
  readonly filesHash: string;
}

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
  const own = { userId: viewer.id, lab: { in: [...labsById.keys()] } };
  const select = { lab: true, filesHash: true, files: true };

  const drafts = await db.draft.findMany({ where: own, select });
  const current = labs.map(({ id, version }) => ({ lab: id, labVersion: version }));
  const submissions = await db.submission.findMany({
    where: { ...own, OR: current, NOT: { grade: { verdict: "error" } } },
    select: { ...select, files: false },
  });

  // A student may have hundreds of submissions, so the files of each are read only once.
  const unread = submissions.filter((row) => !descriptions.has(keyOf(row)));
  const filesHash = { in: unread.map((row) => row.filesHash) };
  const read =
    unread.length > 0 ? await db.submission.findMany({ where: { ...own, filesHash }, select }) : [];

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
