/**
 * `first-release/` holds the data of two sites that ran commit 1eb3351: the SQLite files as that
 * server left them, a pg_dump, and what its /api/account/export returned for each account.
 * Never regenerate them: every release has to open exactly these.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { signIn } from "@/lib/auth/accounts";
import { viewerOf } from "@/lib/auth/viewer";
import { type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { openSession } from "@/lib/db/session";
import { exportAccount, getPasses, getSubmission } from "@/lib/progress";
import { gradeKey } from "@/lib/progress/testing";
import { root } from "../helpers/databases";
import { postgresBinaries, postgresSuffix, startPostgres } from "../helpers/postgres";

const folder = path.join(import.meta.dirname, "first-release");
const fixture = (name: string) => gunzipSync(readFileSync(path.join(folder, name)));

async function expectWhole(target: DatabaseTarget): Promise<void> {
  await migrate(root, target);
  const db = openDatabase(target);
  onTestFinished(() => db.$disconnect());
  const exports = JSON.parse(fixture(`${target.provider}-exports.json.gz`).toString()) as object[];
  for (const [index, email] of ["ada@example.org", "lei@example.org"].entries()) {
    const viewer = viewerOf(
      await signIn(db, { email, password: "plum lantern river chalk" }, "here"),
    );
    const now: unknown = JSON.parse(await text(exportAccount(db, viewer)));
    expect(now).toMatchObject({ ...exports[index], exportedAt: expect.any(String) });
    const [pass] = await getPasses(db, viewer);
    expect(await getSubmission(db, viewer, gradeKey, pass?.submissionId ?? "")).toMatchObject({
      verdict: "passed",
      genuine: true,
    });
  }
}

it("opens the first release's SQLite database with all its data", async () => {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile first "));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  for (const name of readdirSync(folder).filter((each) => each.startsWith("reconcile.db")))
    writeFileSync(path.join(dataDir, path.basename(name, ".gz")), fixture(name));
  await expectWhole({ provider: "sqlite", url: `file:${path.join(dataDir, "reconcile.db")}` });
});

it.skipIf(!postgresBinaries())(
  `opens the first release's PostgreSQL database with all its data${postgresSuffix}`,
  async () => {
    const server = await startPostgres();
    onTestFinished(() => server.stop());
    const target = { provider: "postgresql", url: server.createDatabase("first") } as const;
    const session = await openSession(target, "write");
    await session.script(fixture("postgresql.sql.gz").toString());
    await session.end(true);
    await expectWhole(target);
  },
);
