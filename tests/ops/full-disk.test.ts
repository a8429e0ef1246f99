import { createReadStream, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { joinSite } from "@/lib/admin/processes";
import { signIn, signUp } from "@/lib/auth/accounts";
import { endSessionOf } from "@/lib/auth/end-session";
import { countAttempt, limits } from "@/lib/auth/rate-limit";
import { sessionCookie } from "@/lib/auth/session-cookie";
import { viewerOfSession } from "@/lib/auth/viewer";
import { readGradeCaches } from "@/lib/classes/scoring/grade-cache";
import { recordReferenceView } from "@/lib/classes/secrecy/reference-views";
import { newClass, siteOf } from "@/lib/classes/testing";
import { processState } from "@/lib/config/process-state";
import { connect } from "@/lib/db/adapter";
import { migrate } from "@/lib/db/migrate";
import { outageOf } from "@/lib/db/outage";
import { restore } from "@/lib/db/restore";
import { claimSubmission } from "@/lib/progress/claim";
import { listGradeEvidence } from "@/lib/progress/grade-evidence";
import { startGradingQueue } from "@/lib/progress/queue";
import { recordGrade } from "@/lib/progress/record";
import { submit } from "@/lib/progress/submissions";
import { gradeKey, lab, person, reportOf } from "@/lib/progress/testing";
import { onSqlite, root } from "../helpers/databases";
import { fillDisk } from "../helpers/full-disk";

const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-full-"));
vi.stubEnv("DATA_DIR", dataDir);
afterAll(() => rmSync(dataDir, { recursive: true }));

const databases = onSqlite();
const input = { files: { "queue.ts": "// mine" } };

it("reads grades whose caches cannot be stored", async () => {
  const db = await databases.fresh();
  const viewer = await person(db);
  const { id } = await submit(db, viewer, lab, input);
  const job = (await claimSubmission(db, "here/1/a/0", 60_000))!;
  await recordGrade(db, gradeKey, job, reportOf(job));
  const evidence = await listGradeEvidence(db, viewer);
  await db.gradeEvidence.deleteMany();
  const newcomer = await person(db);
  const store = await newClass(db);
  fillDisk();

  const caches = await readGradeCaches(store, [viewer.id, newcomer.id], "attempts");
  expect([...caches.values()]).toMatchObject([[{ id }], []]);
  expect(await listGradeEvidence(db, viewer)).toEqual(evidence);
});

it("shows a reference, and records that once there is room", async () => {
  const db = await databases.fresh();
  const viewer = await person(db);
  const openedAt = new Date("2030-01-01");
  const makeRoom = fillDisk();
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());

  await recordReferenceView(siteOf(db), viewer, lab.id, "mission", openedAt);
  await recordReferenceView(siteOf(db), viewer, lab.id, "mission");
  makeRoom();
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  await expect.poll(() => db.referenceView.findMany()).toMatchObject([{ lab: lab.id, openedAt }]);
});

it("keeps the room that the start after a restore needs", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-room-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const target = { provider: "sqlite", url: `file:${path.join(folder, "site.db")}` } as const;
  const usedBytes = () =>
    readdirSync(folder).reduce((sum, name) => sum + statSync(path.join(folder, name)).size, 0);

  const backup = createReadStream(path.join(root, "tests/ops/v1.6/sqlite.backup"));
  await restore(root, target, folder, backup);
  const afterRestore = usedBytes();
  expect((await migrate(root, target)).applied).not.toEqual([]);
  expect(usedBytes()).toBeLessThanOrEqual(afterRestore);
});

it("signs people in, and still limits guesses and downloads", async () => {
  const db = await databases.fresh();
  const account = { email: "ada@example.org", password: "plum lantern river chalk" };
  const { id } = await signUp(db, { ...account, name: "Ada" }, "192.0.2.1");
  const attempt = (password: string) =>
    signIn(db, { ...account, password }, "192.0.2.1").then(
      (user) => user.id,
      (error: { code: string }) => error.code,
    );
  fillDisk();

  expect(await attempt("wrong")).toBe("credentials-wrong");
  expect(await attempt(account.password)).toBe(id);
  for (let n = 0; n < 5; n++) expect(await attempt("wrong")).toBe("credentials-wrong");
  expect(await attempt(account.password)).toBe("too-many-requests");

  const download = () => countAttempt(db, { ...limits.export, attempts: 1 }, id);
  await download();
  await expect(download()).rejects.toMatchObject({ code: "too-many-requests" });
});

it("ends a session, also for the next process, and stores that once there is room", async () => {
  const db = await databases.fresh();
  const { id: userId } = await person(db);
  const claim = (sessionId: string) => ({ userId, sessionVersion: 1, sessionId });
  const { name, value } = await sessionCookie(claim("ended"), false);
  const makeRoom = fillDisk();
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());

  await endSessionOf(db, new Headers({ cookie: `${name}=${value}`, "x-forwarded-proto": "http" }));
  expect(await viewerOfSession(db, claim("ended"))).toBeNull();
  delete processState.unstoredSignOuts;
  expect(await viewerOfSession(db, claim("ended"))).toBeNull();
  expect(await viewerOfSession(db, claim("another"))).toMatchObject({ id: userId });

  makeRoom();
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  await expect.poll(() => readdirSync(dataDir)).toEqual(["secrets.json"]);
  expect(await viewerOfSession(db, claim("ended"))).toBeNull();
});

it("starts after a crash", async () => {
  const db = await databases.fresh();
  await submit(db, await person(db), lab, input);
  await claimSubmission(db, `${hostname()}/${process.pid}/earlier/0`, 60_000);
  fillDisk();

  expect(await migrate(root, databases.target())).toEqual({ applied: [] });
  const secrets = { session: gradeKey, grade: gradeKey };
  await expect(joinSite(db, secrets, { role: "all", graders: 1 })).resolves.toBeDefined();
  const grade = () => Promise.reject(new Error("unused"));
  await (await startGradingQueue({ db, gradeKey, concurrency: 0, grade })).close();
});

it("stores nothing of a transaction that goes on after SQLite has rolled it back", async () => {
  await databases.fresh();
  const connection = await connect(databases.target(), "requests");
  const statement = (sql: string) => ({ sql, args: [], argTypes: [] });
  await connection.executeScript("CREATE TABLE t (a); PRAGMA max_page_count = 1");

  const transaction = await connection.startTransaction();
  const insert = (value: string) =>
    transaction.executeRaw(statement(`INSERT INTO t VALUES (${value})`)).catch(outageOf);
  const outcomes = [await insert("1"), await insert("zeroblob(1e7)"), await insert("2")];
  await transaction.rollback();
  const { rows } = await connection.queryRaw(statement("SELECT a FROM t"));
  await connection.dispose();

  expect([outcomes, rows]).toEqual([[1, "disk-full", "disk-full"], []]);
});
