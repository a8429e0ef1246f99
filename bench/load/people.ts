import { sessionClaim, sessionCookie } from "@/lib/auth/session-cookie";
import type { Report } from "@/lib/contract/report";
import { type Database, type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { readerCookie } from "@/lib/server/reader-cookie";

/** The site signs sessions and grades with it. */
export const secret = "a secret of the benchmark, as long as it must be";

/** Somebody who is signed in. */
export interface Person {
  readonly id: string;
  readonly cookie: string;
}

/** What the site holds before anybody comes: as many accounts as people, unless it is crowded. */
export interface Crowd {
  readonly accounts: number;
  /** Of each account, graded. */
  readonly submissions: number;
}

/** A new database with its accounts, of which `people` are signed in. Signing up is measured apart: it is slow on purpose. */
export async function settle(
  root: string,
  target: DatabaseTarget,
  people: number,
  crowd: Crowd,
): Promise<readonly Person[]> {
  await migrate(root, target);
  const db = openDatabase(target);
  try {
    const ids = Array.from({ length: Math.max(people, crowd.accounts) }, (_, n) => `person-${n}`);
    for (let from = 0; from < ids.length; from += 1000) {
      await db.user.createMany({
        data: ids
          .slice(from, from + 1000)
          .map((id) => ({ id, email: `${id}@example.test`, name: id })),
      });
    }
    if (crowd.submissions > 0) await addSubmissions(db, crowd.submissions);
  } finally {
    await db.$disconnect();
  }
  return Promise.all(
    Array.from({ length: people }, async (_, n) => {
      const id = `person-${n}`;
      const { name, value } = await sessionCookie({ userId: id, sessionVersion: 1 }, false);
      // A browser has this one, too, after its first page.
      const cookie = (asked: string): string | undefined => (asked === name ? value : undefined);
      const reader = readerCookie(cookie, false, await sessionClaim(cookie, false));
      return { id, cookie: `${name}=${value}; ${reader?.name}=${reader?.value}` };
    }),
  );
}

/** What people have handed in over the years: so many each, with a grade and a report of usual size. */
async function addSubmissions(db: Database, each: number): Promise<void> {
  const text = JSON.stringify({ "queue.ts": "// a page of code\n".repeat(60) });
  const report = JSON.stringify({
    version: 1,
    lab: "workqueue",
    labVersion: "old",
    seed: 1,
    verdict: "failed",
    tests: [],
    traceHash: "x".repeat(2_000),
    virtualMs: 0,
    realMs: 0,
    fuel: 1,
    engine: "old",
  } satisfies Report);
  const numbers = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${each})`;
  await db.$executeRawUnsafe(`${numbers}
    INSERT INTO "Submission" ("id", "userId", "lab", "labVersion", "files", "filesHash", "seed", "status", "attempts", "createdAt")
    SELECT "User"."id" || '-' || i, "User"."id", 'workqueue', 'old', '${text}', 'hash-' || i, 1, 'done', 1, "User"."createdAt" FROM "User", n`);
  await db.$executeRawUnsafe(`INSERT INTO "Grade"
    ("submissionId", "verdict", "report", "traceHash", "fuel", "engine", "signature", "createdAt")
    SELECT "id", 'failed', '${report}', '', 1, 'old', '', "createdAt" FROM "Submission"`);
  await db.$executeRawUnsafe(`INSERT INTO "GradeEvidence" ("submissionId", "evidence")
    SELECT "id", '[]' FROM "Submission"`);
}
