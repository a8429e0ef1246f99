import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { SMTPServer } from "smtp-server";
import { expect, it, onTestFinished, vi } from "vitest";
import { readAuditLog } from "@/lib/admin/audit-log";
import { backUpNow } from "@/lib/admin/backups";
import { clockCheck } from "@/lib/admin/clock";
import { ProcessMetrics, siteMetrics } from "@/lib/admin/metrics";
import { joinSite, liveProcesses } from "@/lib/admin/processes";
import { retryUngraded, siteStatus } from "@/lib/admin/status";
import * as users from "@/lib/admin/users";
import { signIn, signUp } from "@/lib/auth/accounts";
import { signInExternally } from "@/lib/auth/external";
import { requestReset, resetPassword } from "@/lib/auth/password-reset";
import { countGuess } from "@/lib/auth/rate-limit";
import { viewerOfSession } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { attempt, enroll, newClass, siteOf } from "@/lib/classes/testing";
import { readEnvironment } from "@/lib/config/environment";
import { holdDatabase, withMigrationLock } from "@/lib/db/lock";
import { claimSubmission } from "@/lib/progress/claim";
import { saveDraft } from "@/lib/progress/drafts";
import { recordGrade } from "@/lib/progress/record";
import { submit } from "@/lib/progress/submissions";
import { gradeKey, lab, person, reportOf } from "@/lib/progress/testing";
import { type Command, commands, type Name } from "@/scripts/commands/admin/commands";
import { parse } from "../helpers/command-line";
import { onEachDatabase } from "../helpers/databases";

const secrets = { session: "s".repeat(32), grade: gradeKey };
vi.stubEnv("NEXTAUTH_SECRET", secrets.session);
vi.stubEnv("GRADE_SECRET", secrets.grade);
vi.stubEnv("REGISTRATION_DOMAINS", "example.org");

const password = "plum lantern river chalk";
const input = { files: { "queue.ts": "// mine" } };
const tokenIn = (output: string) => /#([\w-]+)/.exec(output)?.[1] ?? "";
const refused = (attempt: Promise<unknown>, code: string) =>
  expect(attempt).rejects.toMatchObject({ code });

onEachDatabase("administration", (databases) => {
  async function site() {
    const db = await databases.fresh();
    const BACKUP_DIR = mkdtempSync(path.join(tmpdir(), "reconcile backups "));
    onTestFinished(() => rmSync(BACKUP_DIR, { recursive: true }));
    const env = readEnvironment({
      DATABASE_URL: databases.target().url,
      BACKUP_DIR,
    });
    return {
      db,
      env,
      admin: async (...args: string[]) => {
        const { command = "", args: values = [], options } = parse(["admin", ...args]);
        const found: Command = commands[command.replace("admin ", "") as Name];
        return found.run({ ...options, db, env }, ...values);
      },
    };
  }

  it("is for admins only, who cannot lock themselves out", async () => {
    const { db, env } = await site();
    const admin = await person(db, "admin");
    const other = await person(db, "instructor");
    const attempts = [
      users.findUsers(db, other, ""),
      users.getUser(db, other, admin.id),
      users.createUser(db, other, { email: "new@example.org", name: "New" }),
      users.setRole(db, other, admin.id, "student"),
      users.setDisabled(db, other, admin.id, true),
      users.setEmail(db, other, admin.id, "new@example.org"),
      users.deleteUser(siteOf(db), other, admin.id),
      users.issueResetLink(db, other, admin.id),
      readAuditLog(db, other, "en"),
      siteStatus(db, other, env),
      retryUngraded(db, other),
      backUpNow(db, other, env),
    ];
    await Promise.all(attempts.map((attempt) => refused(attempt, "forbidden")));
    await refused(users.setRole(db, admin, admin.id, "student"), "own-account");
    expect(await db.auditEntry.count()).toBe(0);
  });

  it("corrects an address, ends the sessions and links, and keeps the work and classes", async () => {
    const { db, admin } = await site();
    const own = await newClass(db);
    const listed = await newClass(db);
    const ada = await person(db);
    const email = "ada@example.org";
    for (const teacher of [own, listed]) await enroll(teacher, ada);
    await db.classMember.create({ data: { classId: listed.classId, name: "Ada", email } });
    await saveDraft(db, ada, { lab: "queue", files: { "a.ts": "mine" }, base: 0, device: "d" });
    const { sessionVersion } = await db.user.update({
      where: { id: ada.id },
      data: { emailVerified: new Date() },
    });
    const session = { userId: ada.id, sessionVersion };
    const link = tokenIn(await admin("reset-password", ada.email));
    const change = (to: string) => admin("email", ada.email, to);

    await refused(change("ada.example.org"), "email-invalid");
    await refused(change(own.viewer.email.toUpperCase()), "account-exists");
    await change(ada.email);
    expect(await viewerOfSession(db, session)).not.toBeNull();

    await change(" Ada@Example.org ");
    expect(await viewerOfSession(db, session)).toBeNull();
    await refused(resetPassword(db, link, password), "reset-link-invalid");
    const user = await db.user.findUnique({ where: { email }, include: { drafts: true } });
    expect(user).toMatchObject({ id: ada.id, emailVerified: null, drafts: [{ lab: "queue" }] });
    const entries = await db.classMember.findMany({ where: { userId: ada.id } });
    expect(Object.fromEntries(entries.map((entry) => [entry.classId, entry.email]))).toEqual({
      [own.classId]: email,
      [listed.classId]: ada.email,
    });
    expect((await admin("audit")).match(/Changed e-mail address +ada@example.org/g)).toHaveLength(
      1,
    );
  });

  it("takes an account from creation to deletion, and logs each step", async () => {
    const { db, admin } = await site();
    const email = "ada@example.org";
    const first = tokenIn(await admin("add", "Ada@Example.org", "Ada Lovelace"));
    const second = tokenIn(await admin("reset-password", email));
    await refused(resetPassword(db, second, "short"), "password-short");
    await refused(
      resetPassword(db, second, password, new Date(Date.now() + 25 * 3_600_000)),
      "reset-link-invalid",
    );
    const ada = await resetPassword(db, second, password);
    for (const token of [first, second, ""])
      await refused(resetPassword(db, token, password), "reset-link-invalid");
    const session = (sessionVersion: number) =>
      viewerOfSession(db, { userId: ada.id, sessionVersion });
    expect(await session(1)).toBeNull();

    await admin("role", email, "admin");
    expect(await session(2)).toMatchObject({ role: "admin" });
    await admin("disable", email);
    await refused(signIn(db, { email, password }, "here"), "account-disabled");
    expect(await admin("users", "LOVEL")).toBe("ada@example.org  admin, disabled  Ada Lovelace");
    expect(await admin("users", "%")).toBe("Nothing found.");
    await admin("enable", email);
    expect(await session(2)).toBeNull();

    await submit(db, ada, lab, input);
    await expect(admin("delete", email)).rejects.toThrow(/submissions: 1.*--yes/);
    expect(await admin("audit")).toMatch(
      /Command line +Changed role +ada@example.org +student → admin/,
    );
    await admin("delete", email, "--yes");
    expect([
      await db.user.count(),
      await db.submission.count(),
      await db.auditEntry.count(),
    ]).toEqual([0, 0, 8]);
    expect(await admin("audit")).not.toContain(email);
  });

  it("keeps a deleted student's results, with the site's key only, until they are erased", async () => {
    const { db, admin } = await site();
    const teacher = await newClass(db);
    const student = await enroll(teacher);
    const { email } = student.viewer;
    await actions.assign(teacher, { item: "lab:queue" });
    await attempt(student, "2020-01-01");
    const { signature } = await db.grade.findFirstOrThrow();
    await db.grade.updateMany({ data: { signature: "by another key" } });
    await expect(admin("delete", email, "--yes")).rejects.toThrow(/GRADE_SECRET/);

    await db.grade.updateMany({ data: { signature } });
    await admin("delete", email, "--yes");
    expect((await getGradebook(teacher)).rows).toMatchObject([{ total: 10 }]);
    await expect(admin("erase", email)).rejects.toThrow(/--yes/);
    await admin("erase", email, "--yes");
    expect((await getGradebook(teacher)).rows).toEqual([]);
  });

  it("applies allowed domains and disabling to other providers, too", async () => {
    const { db, admin } = await site();
    const external = (email: string) =>
      signInExternally(
        db,
        { provider: "oidc", providerAccountId: email, email, emailVerified: true, name: "A" },
        null,
      );
    await refused(
      signUp(db, { email: "a@notexample.org", name: "A", password }, "here"),
      "email-domain",
    );
    await refused(external("a@example.org.test"), "email-domain");
    await admin("disable", (await external("a@cs.example.org")).email);
    await refused(external("a@cs.example.org"), "account-disabled");
  });

  it("mails a working link to an account, and nothing to other addresses", async () => {
    const { db } = await site();
    const mails: string[] = [];
    const smtp = new SMTPServer({
      disabledCommands: ["AUTH", "STARTTLS"],
      disableReverseLookup: true,
      onData: async (stream, _session, done) => {
        mails.push((await text(stream)).replaceAll("=\r\n", ""));
        done();
      },
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void smtp.close());
    await once(smtp, "listening");
    const env = {
      SMTP_URL: `smtp://127.0.0.1:${(smtp.address() as AddressInfo).port}`,
      MAIL_FROM: "learn@example.org",
      NEXTAUTH_URL: "https://learn.example.org",
    };
    const course = { languages: ["en"], names: { en: "Systems 101" } } as const;
    const ask = async (email: string) => (await requestReset(db, email, "here", env, course)).sent;
    const { id, email } = await person(db);
    for (const address of [email, ...Array<string>(3).fill("nobody@example.org")])
      await ask(address);
    await refused(ask("nobody@example.org"), "too-many-requests");
    expect(mails).toEqual([
      expect.stringContaining("https://learn.example.org/en/reset-password#"),
    ]);
    expect(mails[0]).toContain("Subject: Reset your password for Systems 101");
    expect(await resetPassword(db, tokenIn(mails.join()), password)).toMatchObject({ id });
  });

  it("has the metrics of the manual's alerts", async () => {
    const { db, env, admin } = await site();
    expect(await siteMetrics(db, env)).toMatch(/^reconcile_backup_timestamp_seconds 0$/m);
    await admin("backup");
    expect(await admin("status")).toMatch(/^Last backup +\d+ seconds? ago$/m);
    const scraped = await siteMetrics(db, env);
    expect(scraped).toMatch(/^reconcile_backup_timestamp_seconds [1-9]/m);
    const monitoring = readFileSync("docs/operations.md", "utf8").split("## Monitoring")[1]!;
    const names = monitoring.match(/reconcile_\w+/g) ?? [];
    expect(names.length).toBeGreaterThan(3);
    expect(names.filter((name) => !scraped.includes(`\n${name} `))).toEqual(
      env.database.provider === "sqlite" ? [] : ["reconcile_disk_free_bytes"],
    );
  });

  it("refuses a backup that would vanish with its pod, and does not count it as made", async () => {
    const { db, env } = await site();
    const inPod = readEnvironment({
      KUBERNETES_SERVICE_HOST: "10.96.0.1",
      DATABASE_URL: "postgresql://127.0.0.1:1/unused",
      DATA_DIR: "/no-volume-here",
    });
    await refused(backUpNow(db, await person(db, "admin"), inPod), "backups-would-vanish");
    expect(await db.auditEntry.count({ where: { action: "backup" } })).toBe(0);
    expect(await commands.status.run({ db, env })).toContain("The last backup failed.");
  });

  it("lets a second process open the database of a running site", async () => {
    await databases.fresh();
    const release = await holdDatabase(databases.target());
    // With this signal it gives up instead of waiting.
    const opened = withMigrationLock(databases.target(), async () => "opened", {
      signal: AbortSignal.abort(),
    });
    expect(await opened.finally(release)).toBe("opened");
  });

  it("locks the database without writing a file, which a full disk would refuse", async () => {
    await databases.fresh();
    const journal = `${databases.target().url.replace("file:", "")}.lock-journal`;
    expect(await withMigrationLock(databases.target(), async () => existsSync(journal))).toBe(
      false,
    );
  });

  it("refuses a process with other secrets, and reports the rest as one site", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const { db, env, admin } = await site();
    const join = (host: string, keys = secrets) =>
      joinSite(db, keys, { host, role: "grader", graders: 2 });
    const rotated = { ...secrets, session: "other" };
    const one = await join("one");
    const two = await join("two");
    await expect(join("three", rotated)).rejects.toThrow("with a different NEXTAUTH_SECRET.");
    expect(await liveProcesses(db)).toHaveLength(2);

    const metrics = new ProcessMetrics("one/1");
    metrics.grades.observe({ verdict: "passed" }, 1);
    await one.beat({ problem: null, metrics: await metrics.snapshot() });
    await two.beat({ problem: "no memory", metrics: "[]" });
    await submit(db, await person(db), lab, input);
    const scraped = await siteMetrics(db, env);
    expect(scraped).toMatch(/^reconcile_grade_seconds_count\{.*process="one\/1".*\} 1$/m);
    expect(scraped).toMatch(/^reconcile_queue_waiting 1$[^]*^reconcile_graders 2$/m);
    expect(await admin("status")).toMatch(/1 waiting[^]*two\/.*no memory/);

    vi.setSystemTime(Date.now() + 60_000);
    await join("three", rotated);
    expect(await liveProcesses(db)).toMatchObject([{ host: "three" }]);
  });

  it("frees sign-ins and claims after the clock jumps back, and retries what was not graded", async () => {
    const { db, admin } = await site();
    const warned = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    onTestFinished(() => warned.mockRestore());
    let offset = 86_400_000;
    const check = clockCheck(db, () => offset);
    const ahead = new Date(Date.now() + offset);
    await countGuess(db, "ada", ahead);
    await submit(db, await person(db), lab, input);
    await claimSubmission(db, "dead/1/a/0", 60_000, ahead);
    offset = 0;
    await check();
    expect(warned).toHaveBeenCalledWith(expect.stringContaining("jumped back by 86400 s"));
    await countGuess(db, "ada");
    const job = await claimSubmission(db, "alive/1/a/0", 60_000, new Date(Date.now() + 61_000));
    if (!job) throw new Error("The claim was not freed.");

    await recordGrade(db, gradeKey, job, reportOf(job, { verdict: "error" }));
    expect(await admin("status")).toContain("failed to grade: 1.");
    expect(await admin("retry")).toBe("Submissions queued: 1.");
    expect(await claimSubmission(db, "alive/1/a/1", 60_000)).toMatchObject({ attempts: 1 });
  });
});

it.each([
  ["frobnicate"],
  ["role", "a@example.org"],
  ["add", "a@example.org", "Ada", "Lovelace"],
  ["audit", "--page", "0"],
])("a wrong %s command is answered with its usage", (...args) =>
  expect(parse(["admin", ...args]).output).toContain("Usage:"),
);
