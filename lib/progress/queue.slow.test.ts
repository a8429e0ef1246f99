import { spawn } from "node:child_process";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import type { DatabaseTarget } from "@/lib/db/client";
import { onEachDatabase, root, type TestDatabases } from "@/tests/helpers/databases";
import { onEachQueue } from "@/tests/helpers/queues";
import { getPasses } from "./lessons";
import type { startGradingQueue } from "./queue";
import { getSubmission, submit } from "./submissions";
import { gradeKey, lab, person, reportOf } from "./testing";

const input = { files: { "queue.ts": "// mine" } };
const quiet = (): void => undefined;

/** Starts another process's queue and kills it in the middle of a grade, with no chance to say anything. */
function gradeAndDie({ provider, url }: DatabaseTarget): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(
      process.execPath,
      [
        "--import",
        "tsx",
        path.join(root, "tests/helpers/doomed-grader.ts"),
        provider,
        url,
        "600000",
      ],
      { cwd: root, stdio: ["ignore", "pipe", "pipe"] },
    );
    let errors = "";
    child.stderr.on("data", (chunk: Buffer) => {
      errors += chunk.toString();
    });
    child.stdout.on("data", () => child.kill("SIGKILL"));
    child.on("exit", (code, signal) =>
      signal === "SIGKILL" ? resolve() : reject(new Error(`ended by itself (${code}): ${errors}`)),
    );
  });
}

onEachDatabase("the grading queue", (databases, provider) => {
  onEachQueue(databases, provider, queueTests);
});

function queueTests(databases: TestDatabases, start: typeof startGradingQueue): void {
  it("grades again what a killed process had taken up, and records it once", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    await gradeAndDie(databases.target());
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({ state: "running" });
    const queue = await start({
      db,
      gradeKey,
      concurrency: 2,
      grade: async (job) => reportOf(job),
    });
    await queue.whenIdle();
    await queue.close();
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({
      state: "graded",
      verdict: "passed",
      genuine: true,
    });
    expect(await db.grade.count()).toBe(1);
    expect(await getPasses(db, viewer)).toMatchObject([{ lab: "queue", submissionId: id }]);
  });

  it("ends a submission with damaged files as our own failure, and grades the sender's next one", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const damaged = await submit(db, viewer, lab, input);
    const next = await submit(db, viewer, lab, { files: { "queue.ts": "// next" } });
    await db.submission.update({ where: { id: damaged.id }, data: { files: "{" } });
    const log = vi.spyOn(console, "error").mockImplementation(quiet);
    onTestFinished(() => log.mockRestore());
    const grade = async (job: Parameters<typeof reportOf>[0]) => reportOf(job);
    const queue = await start({ db, gradeKey, concurrency: 1, maxAttempts: 1, grade });
    await queue.whenIdle();
    await queue.close();
    expect(await db.grade.findMany({ orderBy: { verdict: "asc" } })).toMatchObject([
      { submissionId: damaged.id, verdict: "error" },
      { submissionId: next.id, verdict: "passed" },
    ]);
    expect(log.mock.calls[0]?.[0]).toContain(`the files of submission ${damaged.id}`);
  });

  it("tries again after our own failure, and after five times says so instead of blaming the student", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    let runs = 0;
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      retryMs: 0,
      log: quiet,
      grade: async () => {
        runs += 1;
        throw new Error("no grader");
      },
    });
    await expect
      .poll(async () => (await getSubmission(db, viewer, gradeKey, id)).state)
      .toBe("graded");
    await queue.close();
    expect(runs).toBe(5);
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({
      verdict: "error",
      report: { stop: { code: "infrastructure", message: "no grader" } },
    });
    expect(await submit(db, viewer, lab, input)).toMatchObject({ id, state: "queued" });
  });

  it("puts a submission off that it failed to grade, says so, and grades others meanwhile; sent again it need not wait", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    let broken = true;
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      retryMs: 3_600_000,
      log: quiet,
      grade: async (job) => {
        if (broken && job.submissionId === id) throw new Error("no grader");
        return reportOf(job);
      },
    });
    await queue.whenIdle();
    const other = await submit(db, viewer, lab, { files: { "queue.ts": "// another" } });
    await queue.whenIdle();
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({
      state: "queued",
      delayed: true,
    });
    expect(await getSubmission(db, viewer, gradeKey, other.id)).toMatchObject({
      verdict: "passed",
    });
    broken = false;
    expect((await submit(db, viewer, lab, input)).delayed).toBeUndefined();
    await queue.whenIdle();
    await queue.close();
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({ verdict: "passed" });
  });

  it("does not let a submission that takes its process down each time do so for ever", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    await db.submission.update({ where: { id }, data: { attempts: 5, status: "queued" } });
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      log: quiet,
      grade: async () => {
        throw new Error("must not be called");
      },
    });
    await queue.whenIdle();
    await queue.close();
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({ verdict: "error" });
  });

  it.each(["outdated", "withdrawn"] as const)("doesn't try again after %s", async (code) => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      retryMs: 3_600_000,
      grade: async (job) => reportOf(job, { verdict: "error", stop: { code } }),
    });
    await queue.whenIdle();
    await queue.close();
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({
      verdict: "error",
      report: { stop: { code } },
    });
  });

  it("gives back what it was doing when it is closed, uncounted", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    let begun = quiet;
    const running = new Promise<void>((resolve) => {
      begun = resolve;
    });
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      log: quiet,
      grade: (job, signal) =>
        new Promise((resolve) => {
          signal.addEventListener("abort", () =>
            resolve(reportOf(job, { verdict: "error", stop: { code: "cancelled" } })),
          );
          begun();
        }),
    });
    await running;
    await queue.close();
    expect(await db.submission.findUniqueOrThrow({ where: { id } })).toMatchObject({
      status: "queued",
      attempts: 0,
    });
  });

  it("leaves the grades of a deleted account nowhere", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    await submit(db, viewer, lab, input);
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      log: quiet,
      grade: async (job) => {
        await db.user.delete({ where: { id: viewer.id } });
        return reportOf(job);
      },
    });
    await queue.whenIdle();
    await queue.close();
    expect([await db.grade.count(), await db.submission.count()]).toEqual([0, 0]);
  });
}
