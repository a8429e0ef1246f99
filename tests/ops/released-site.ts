/**
 * Opens the fixtures of a release. Its folder holds two sites, as SQLite files and as a pg_dump,
 * and what that release reported about them. Since 0.2.0, each site has a class and a backup.
 */
import { createReadStream, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { signIn } from "@/lib/auth/accounts";
import { type Viewer, viewerOf } from "@/lib/auth/viewer";
import type { Scope } from "@/lib/classes/model/access";
import { getAttempt } from "@/lib/classes/reports/attempts";
import { createCatalog } from "@/lib/classes/model/catalog";
import { recordPublished } from "@/lib/classes/course/published";
import { runJobs } from "@/lib/classes/basics/jobs";
import { listRuleChanges } from "@/lib/classes/course/current-rules";
import { getGradebook, type Gradebook, loadGradebook } from "@/lib/classes/scoring/gradebook";
import { toolKey } from "@/lib/classes/lti/keys";
import { listPlatforms } from "@/lib/classes/lti/platforms";
import { listMembers } from "@/lib/classes/actions/members";
import { readers } from "@/lib/classes/testing";
import { ensureSecrets, type Secrets } from "@/lib/config/secrets";
import { sqliteFile } from "@/lib/db/adapter";
import { type Database, type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { readWithCurrentSchema } from "@/lib/db/current-schema";
import { migrate } from "@/lib/db/migrate";
import { appliedMigrations } from "@/lib/db/migrations";
import { restore } from "@/lib/db/restore";
import type { Provider } from "@/lib/db/schema-source";
import { openSession } from "@/lib/db/session";
import { exportAccount, getPasses, getSubmission } from "@/lib/progress";
import { readWork } from "@/lib/progress/client/work-file/format";
import { root } from "../helpers/databases";
import {
  postgresBinaries,
  postgresSuffix,
  type PostgresServer,
  startPreparedPostgres,
} from "../helpers/postgres";
import { fixture, pathOf } from "./release-files";

export interface Expected {
  readonly secrets: Secrets;
  /** The part of that release's course that the class was assigned. */
  readonly lessons: Parameters<typeof createCatalog>[0];
  /** By e-mail address. */
  readonly exports: Readonly<Record<string, object>>;
  readonly gradebook: Gradebook;
  readonly members: object[];
  readonly commentedAttempt: string;
  readonly jwks: { readonly keys: object[] };
}

export interface Release<Reported extends Expected = Expected> {
  readonly folder: string;
  /** Matches the column `given` of its assignments. Releases before 1.1 did not have it. */
  readonly given?: unknown;
  /** Checks the class's scores, as its instructor. */
  readonly expectScores: (teacher: Scope, expected: Reported) => Promise<void>;
  /** Adds rows in the release's format before a site is opened. Returns a function that checks them afterward. */
  readonly addRows?: (
    target: DatabaseTarget,
    expected: Expected,
  ) => Promise<(teacher: Scope) => Promise<void>>;
}

export const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

/**
 * Who is stuck on which test is advice for the staff, and no part of a score. Releases before 1.4
 * decided it by the whole lab, so it is left out of their reports.
 */
const withoutAdvice = (key: string, value: unknown): unknown =>
  key === "blocker" || key === "stuck" ? undefined : value;

const expectedOf = <Reported extends Expected>({ folder }: Release<Reported>, provider: Provider) =>
  JSON.parse(fixture(folder, `${provider}-expected.json`).toString(), withoutAdvice) as Reported;

/** Each student's total, as "score/maximum" by name. */
export const totalsOf = ({ rows }: Gradebook): Record<string, string> =>
  Object.fromEntries(rows.map((row) => [row.student.name, `${row.total}/${row.maximum}`]));

/** Stops the date at `now` until the test ends, because scores and exams depend on it. */
export function setDate(now: number): void {
  vi.useFakeTimers({ toFake: ["Date"] }).setSystemTime(now);
  onTestFinished(() => void vi.useRealTimers());
}

function newFolder(): string {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile release "));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  return dataDir;
}

export function newSqlite(): DatabaseTarget {
  return { provider: "sqlite", url: `file:${path.join(newFolder(), "reconcile.db")}` };
}

/** Defines the same tests on both databases. `newTarget` returns one that has no tables yet. */
export function onEachProvider(define: (newTarget: () => DatabaseTarget) => void): void {
  describe("on SQLite", () => define(newSqlite));

  describe.skipIf(!postgresBinaries())(`on PostgreSQL${postgresSuffix}`, () => {
    let server: PostgresServer;
    let count = 0;
    beforeAll(async () => {
      server = await startPreparedPostgres("empty", async () => {});
    });
    afterAll(() => server?.stop());
    define(() => ({ provider: "postgresql", url: server.createDatabase(`site_${++count}`) }));
  });
}

/** Fills an empty database with the release's site, in the release's format. */
export async function loadSite(folder: string, target: DatabaseTarget): Promise<void> {
  if (target.provider === "postgresql") {
    const session = await openSession(target, "write");
    await session.script(fixture(folder, "postgresql.sql").toString());
    return session.end(true);
  }
  const dataDir = path.dirname(sqliteFile(target));
  const names = readdirSync(pathOf(folder)).map((name) => path.basename(name, ".gz"));
  // The first release also left a write-ahead log.
  for (const name of names.filter((each) => each.startsWith("reconcile.db")))
    writeFileSync(path.join(dataDir, name), fixture(folder, name));
}

export async function openSite(target: DatabaseTarget): Promise<Database> {
  await migrate(root, target);
  const db = openDatabase(target);
  onTestFinished(() => db.$disconnect());
  return db;
}

/** Every account of every release has the same password. */
export const signInAs = async (db: Database, email: string): Promise<Viewer> =>
  viewerOf(await signIn(db, { email, password: "plum lantern river chalk" }, "here"));

const keyColumns = ["id", "assignmentId", "lab", "stage", "lesson", "question", "provider"];
const keyOf = (row: unknown): string => JSON.stringify(row, keyColumns);

/** Most lists of an export are in the database's own order, which a dump does not keep. */
const withSortedRows = (_key: string, value: unknown): unknown =>
  Array.isArray(value) ? value.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b))) : value;

export async function expectExport(db: Database, viewer: Viewer, exported?: object): Promise<void> {
  const now: unknown = JSON.parse(await text(exportAccount(db, viewer)), withSortedRows);
  const before = JSON.parse(JSON.stringify(exported), withSortedRows) as object;
  expect(now).toMatchObject({ ...before, exportedAt: expect.any(String) });
}

export async function expectPass(db: Database, viewer: Viewer, gradeKey: string): Promise<void> {
  const [pass] = await getPasses(db, viewer);
  expect(await getSubmission(db, viewer, gradeKey, pass?.submissionId ?? "")).toMatchObject({
    verdict: "passed",
    genuine: true,
  });
}

async function expectWhole(target: DatabaseTarget, expected: Expected): Promise<Scope> {
  setDate(expected.gradebook.now);
  const db = await openSite(target);
  const gradeKey = expected.secrets.grade;
  const viewers: Viewer[] = [];
  for (const [email, exported] of Object.entries(expected.exports)) {
    const viewer = viewerOf(await db.user.findUniqueOrThrow({ where: { email } }));
    await expectExport(db, viewer, exported);
    viewers.push(viewer);
  }
  const [viewer, ...students] = viewers as [Viewer, ...Viewer[]];
  expect(await signInAs(db, viewer.email)).toMatchObject({ id: viewer.id });
  expect(students.length).toBeGreaterThanOrEqual(2);
  for (const student of students) await expectPass(db, student, gradeKey);

  const catalog = createCatalog(expected.lessons);
  const scope = { db, gradeKey, catalog, ...readers, viewer, classId: expected.gradebook.class.id };
  await recordPublished(scope);
  expect(
    totalsOf(await getGradebook({ ...scope, catalog: createCatalog([]) })),
    "the scores no longer depend on the course",
  ).toEqual(totalsOf(await getGradebook(scope)));
  expect(asJson(await listMembers(scope))).toMatchObject(expected.members);
  expect((await getAttempt(scope, expected.commentedAttempt)).comments).toMatchObject([
    { file: "queue.ts", line: 3, text: "先看 dirty 集合。" },
  ]);
  const admin = viewerOf(await db.user.findFirstOrThrow({ where: { role: "admin" } }));
  expect(await listPlatforms(db, admin)).toMatchObject([{ issuer: "https://lms.example.org" }]);
  expect([(await toolKey(scope)).publicJwk]).toEqual(expected.jwks.keys);
  return scope;
}

/**
 * Gives the site's classes today's rules for totals. An archived class must stay as it is, and a
 * running one's history must have each total that has changed.
 */
async function expectRuleChangeRecorded(site: Scope): Promise<void> {
  const { db } = site;
  async function loadBooks(): Promise<Gradebook[]> {
    const books = [];
    for (const row of await db.class.findMany({ orderBy: { id: "asc" } }))
      books.push(await loadGradebook(site, row));
    return books;
  }
  const before = await loadBooks();
  expect(await runJobs(await listRuleChanges(site))).toEqual([]);

  for (const [index, book] of (await loadBooks()).entries()) {
    const { rows } = before[index]!;
    expect(book.class.hasFormerRules).toBe(book.class.archivedAt !== null);
    if (book.class.archivedAt) expect(book.rows).toEqual(rows);
    const changed = book.rows.filter(({ percent }, at) => percent !== rows[at]?.percent);
    const recorded = await db.scoreChange.findMany({
      where: { item: "total", change: { classId: book.class.id, kind: "new-rules" } },
    });
    expect(new Set(recorded.map(({ memberId }) => memberId))).toEqual(
      new Set(changed.map(({ student }) => student.id)),
    );
  }
}

/** Defines the tests of a release whose sites have a class and a backup. */
export function describeRelease<Reported extends Expected>(release: Release<Reported>): void {
  onEachProvider((newTarget) => {
    it("opens the site with its class", async () => {
      const target = newTarget();
      const expected = expectedOf(release, target.provider);
      await loadSite(release.folder, target);
      const expectRows = await release.addRows?.(target, expected);
      const teacher = await expectWhole(target, expected);
      await release.expectScores(teacher, expected);
      await expectRows?.(teacher);
      await expectRuleChangeRecorded(teacher);
    });

    it("lets an update read the site without migrating it", async () => {
      const target = newTarget();
      await loadSite(release.folder, target);
      async function migrations(): Promise<string[]> {
        const session = await openSession(target, "read");
        return appliedMigrations(session).finally(() => session.end(false));
      }
      const before = await migrations();
      const scratch = newFolder();
      const rows = await readWithCurrentSchema(root, target, scratch, (db) =>
        db.assignment.findMany({ where: { item: { startsWith: "lab:" } } }),
      );
      expect(rows[0]).toMatchObject({ given: release.given ?? null });
      expect([await migrations(), readdirSync(scratch)]).toEqual([before, []]);
    });

    it("restores its backup", async () => {
      const target = newTarget();
      const expected = expectedOf(release, target.provider);
      const dataDir = newFolder();
      const file = pathOf(release.folder, `${target.provider}.backup`);
      await restore(root, target, dataDir, createReadStream(file));
      expect(ensureSecrets(dataDir)).toEqual(expected.secrets);
      await release.expectScores(await expectWhole(target, expected), expected);
    });
  });
}

export async function expectWorkFile(folder: string): Promise<void> {
  const json = fixture(folder, "work.json").toString();
  const {
    format: _format,
    version: _version,
    // Since 2.0, the file also has all that the site knows of the account, which is only for reading.
    account: _account,
    savedAt,
    ...work
  } = JSON.parse(json) as Record<string, unknown>;
  setDate(Date.parse(String(savedAt)));
  expect(await readWork(new Blob([json]))).toMatchObject(work);
}
