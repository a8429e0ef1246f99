/**
 * `second-release/` holds two sites that ran commit fc22650a, each with a class: the SQLite file, a pg_dump, a backup of each,
 * and what that release reported about them. Never regenerate these files: every release has to open exactly these.
 */
import { createReadStream, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { signIn } from "@/lib/auth/accounts";
import { type Viewer, viewerOf } from "@/lib/auth/viewer";
import { getAttempt } from "@/lib/classes/attempts/attempts";
import { createCatalog } from "@/lib/classes/assignments/catalog";
import { getGradebook, type Gradebook } from "@/lib/classes/gradebook/gradebook";
import { toolKey } from "@/lib/classes/lti/keys";
import { listPlatforms } from "@/lib/classes/lti/platforms";
import { listMembers } from "@/lib/classes/members/members";
import { ensureSecrets, type Secrets } from "@/lib/config/secrets";
import { type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { restore } from "@/lib/db/restore";
import type { Provider } from "@/lib/db/schema-source";
import { openSession } from "@/lib/db/session";
import { exportAccount, getPasses, getSubmission } from "@/lib/progress";
import { root } from "../helpers/databases";
import {
  postgresBinaries,
  postgresSuffix,
  type PostgresServer,
  startPostgres,
} from "../helpers/postgres";

interface Expected {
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

const folder = path.join(import.meta.dirname, "second-release");
const fixture = (name: string) => gunzipSync(readFileSync(path.join(folder, `${name}.gz`)));
const expectedOf = (provider: Provider) =>
  JSON.parse(fixture(`${provider}-expected.json`).toString()) as Expected;
const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

function newFolder(): string {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile second "));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  return dataDir;
}

async function expectWhole(target: DatabaseTarget, expected: Expected): Promise<void> {
  await migrate(root, target);
  const db = openDatabase(target);
  onTestFinished(() => db.$disconnect());
  const gradeKey = expected.secrets.grade;
  const viewers: Viewer[] = [];
  for (const [email, exported] of Object.entries(expected.exports)) {
    const viewer = viewerOf(await db.user.findUniqueOrThrow({ where: { email } }));
    const now: unknown = JSON.parse(await text(exportAccount(db, viewer)));
    expect(now).toMatchObject({ ...exported, exportedAt: expect.any(String) });
    viewers.push(viewer);
  }
  const [viewer, ...students] = viewers as [Viewer, ...Viewer[]];
  const credentials = { email: viewer.email, password: "plum lantern river chalk" };
  expect(await signIn(db, credentials, "here")).toMatchObject({ id: viewer.id });
  expect(students).toHaveLength(2);
  for (const student of students) {
    const [pass] = await getPasses(db, student);
    expect(await getSubmission(db, student, gradeKey, pass?.submissionId ?? "")).toMatchObject({
      verdict: "passed",
      genuine: true,
    });
  }

  const catalog = createCatalog(expected.lessons);
  const scope = { db, gradeKey, catalog, viewer, classId: expected.gradebook.class.id };
  const book = await getGradebook(scope);
  // An assignment's column in the LMS has moved to a table of its own.
  const assignments = expected.gradebook.assignments.map((each) => ({
    ...each,
    ltiLineItem: undefined,
  }));
  expect(asJson(book)).toMatchObject({
    ...expected.gradebook,
    assignments: asJson(assignments),
    now: expect.any(Number),
  });
  // Two days late; on time thanks to an extension; never joined.
  expect(book.rows.map(({ total }) => total)).toEqual([16, 25, 0]);
  expect(asJson(await listMembers(scope))).toMatchObject(expected.members);
  expect((await getAttempt(scope, expected.commentedAttempt)).comments).toMatchObject([
    { file: "queue.ts", line: 3, text: "先看 dirty 集合。" },
  ]);
  expect(await listPlatforms(db, viewer)).toMatchObject([{ issuer: "https://lms.example.org" }]);
  expect([(await toolKey(scope)).publicJwk]).toEqual(expected.jwks.keys);
}

const column = "https://lms.example.org/lineitems/7?type_id=1";

/** Connects the class to an LMS course, as the second release stored that. Then opens the site. */
async function expectWholeWithLms(target: DatabaseTarget): Promise<void> {
  const expected = expectedOf(target.provider);
  const classId = expected.gradebook.class.id;
  const [lab] = expected.gradebook.assignments.filter(({ points }) => points > 0);
  const session = await openSession(target, "write");
  await session.script(`
    INSERT INTO "LtiCourse" ("classId", "platformId", "contextId", "title")
      SELECT '${classId}', "id", '2', 'CS 425' FROM "LtiPlatform";
    UPDATE "Assignment" SET "ltiLineItem" = '${column}' WHERE "id" = '${lab?.id}';
    INSERT INTO "Class" ("id", "name", "timeZone", "code") VALUES ('other', 'Other', 'UTC', 'other');
    INSERT INTO "LtiCourse" ("classId", "platformId", "contextId", "title")
      SELECT 'other', "id", '3', 'CS 426' FROM "LtiPlatform";
    INSERT INTO "ClassMember" ("id", "classId", "name", "ltiUserId") VALUES ('seat', 'other', 'Ada', '17');`);
  await session.end(true);
  await expectWhole(target, expected);
  const db = openDatabase(target);
  onTestFinished(() => db.$disconnect());
  const include = { columns: true, enrollments: true };
  expect(await db.ltiCourse.findMany({ include, orderBy: { title: "asc" } })).toMatchObject([
    {
      classId,
      columns: [
        { url: column, resourceId: lab?.item, points: lab?.points, createdAt: expect.any(Date) },
      ],
      enrollments: [],
    },
    { classId: "other", columns: [], enrollments: [{ memberId: "seat" }] },
  ]);
}

async function expectRestored(target: DatabaseTarget): Promise<void> {
  const from = target.provider;
  const dataDir = newFolder();
  await restore(root, target, dataDir, createReadStream(path.join(folder, `${from}.backup`)));
  expect(ensureSecrets(dataDir)).toEqual(expectedOf(from).secrets);
  await expectWhole(target, expectedOf(from));
}

describe("on SQLite", () => {
  it("opens the second release's site with its class", async () => {
    const file = path.join(newFolder(), "reconcile.db");
    writeFileSync(file, fixture("reconcile.db"));
    await expectWholeWithLms({ provider: "sqlite", url: `file:${file}` });
  });

  it("restores its backup", () =>
    expectRestored({ provider: "sqlite", url: `file:${path.join(newFolder(), "site.db")}` }));
});

describe.skipIf(!postgresBinaries())(`on PostgreSQL${postgresSuffix}`, () => {
  let server: PostgresServer;
  beforeAll(async () => {
    server = await startPostgres();
  });
  afterAll(() => server?.stop());

  it("opens the second release's site with its class", async () => {
    const target = { provider: "postgresql", url: server.createDatabase("site") } as const;
    const session = await openSession(target, "write");
    await session.script(fixture("postgresql.sql").toString());
    await session.end(true);
    await expectWholeWithLms(target);
  });

  it("restores its backup", () =>
    expectRestored({ provider: "postgresql", url: server.createDatabase("restored") }));
});
