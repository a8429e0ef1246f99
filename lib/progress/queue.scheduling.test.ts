import { once } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { onEachDatabase, type TestDatabases } from "@/tests/helpers/databases";
import { onEachQueue } from "@/tests/helpers/queues";
import { moveToSlowLane } from "./claim";
import { embeddedDispatcher, pgBossDispatcher } from "./dispatch";
import { jobKinds } from "./job-kinds";
import { readQueueOrder } from "./queue-order";
import { startGradingQueue } from "./queue";
import { submit } from "./submissions";
import { gradeKey, lab, person, reportOf } from "./testing";

const input = { files: { "queue.ts": "// mine" } };
/** A lease that outlasts any test, in ms. */
const long = 3_600_000;
const quiet = (): void => undefined;

onEachDatabase("the order and pace of grading", (databases, provider) => {
  it("starts one grade in each poll while the machine has no room", async () => {
    const db = await databases.fresh();
    for (let n = 0; n < 3; n++) await submit(db, await person(db), lab, input);
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const queue = await startGradingQueue({
      db,
      gradeKey,
      concurrency: 2,
      room: () => 0,
      pollMs: 1,
      grade: async (job) => reportOf(job),
    });
    const grades: number[] = [];
    for (let polls = 0; polls < 3; polls++) {
      vi.advanceTimersByTime(1);
      await queue.whenIdle();
      grades.push(await db.grade.count());
    }
    await queue.close();
    expect(grades).toEqual([1, 2, 3]);
  });

  it("keeps counting its wait while only the replays cannot be claimed", async () => {
    let isBroken = false;
    const queue = await startGradingQueue({
      db: await databases.fresh(),
      gradeKey,
      concurrency: 1,
      replays: { concurrency: 1, kinds: jobKinds([lab.id]) },
      dispatcher: {
        ...embeddedDispatcher,
        take: async (_claim, kind) => {
          if (kind === "replay" && isBroken) throw new Error("no such table");
          return null;
        },
      },
      grade: async (job) => reportOf(job),
      log: quiet,
    });
    onTestFinished(() => queue.close());
    vi.useFakeTimers({ toFake: ["performance"] });
    onTestFinished(() => void vi.useRealTimers());

    await queue.whenIdle();
    isBroken = true;
    await queue.whenIdle();
    vi.advanceTimersByTime(60_000);
    await queue.whenIdle();
    expect(queue.waitingMs()).toBe(60_000);

    isBroken = false;
    await queue.whenIdle();
    expect(queue.waitingMs()).toBe(0);
  });

  if (provider === "postgresql") {
    it("does not take a job queue that fails for an empty one", async () => {
      const db = await databases.fresh();
      const dispatcher = await pgBossDispatcher(db, databases.target().url);
      const take = () => dispatcher.take(async () => null).catch((error: Error) => error.message);

      const results = [await take()];
      await db.$executeRawUnsafe("DROP SCHEMA reconcile_jobs CASCADE");
      results.push(await take());
      await dispatcher.close();

      expect(results).toEqual([null, 'relation "reconcile_jobs.job_common" does not exist']);
    });

    it("grades what waited in the job queue of 1.6, and leaves that queue to its processes", async () => {
      const db = await databases.fresh();
      // Schema version 24 is pg-boss 10's, and pg-boss 12 refuses to start on it.
      await db.$executeRawUnsafe("CREATE SCHEMA pgboss");
      await db.$executeRawUnsafe("CREATE TABLE pgboss.version AS SELECT 24 AS version");
      await submit(db, await person(db), lab, input);

      const queue = await startGradingQueue({
        db,
        gradeKey,
        concurrency: 1,
        dispatcher: await pgBossDispatcher(db, databases.target().url),
        grade: async (job) => reportOf(job),
      });
      onTestFinished(() => queue.close());

      await expect.poll(() => db.labPass.count(), { timeout: 20_000 }).toBe(1);
      expect(await db.$queryRaw`SELECT * FROM pgboss.version`).toEqual([{ version: 24 }]);
    });
  }

  onEachQueue(databases, provider, queueTests);
});

function queueTests(databases: TestDatabases, start: typeof startGradingQueue): void {
  it("grades a lab at once while replays wait, even its sender's own", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const send = (id: string) => submit(db, viewer, { ...lab, id }, input);
    const labs = ["queue", "cluster-autoscaler", "cluster-autoscaler--break-it-1"];
    for (const id of ["cluster-dns", "cluster-autoscaler-stalls", ...labs]) await send(id);
    const kinds = jobKinds(["queue", "cluster-autoscaler"]);
    expect([...(await readQueueOrder(db, kinds)).values()]).toEqual([1, 2, 1, 2, 3]);
    let endReplays = quiet;
    const replaysEnd = new Promise<void>((resolve) => (endReplays = resolve));
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      replays: { concurrency: 1, kinds },
      grade: async (job) => {
        if (!labs.includes(job.lab)) await replaysEnd;
        return reportOf(job);
      },
    });
    const statuses = async () =>
      (await db.submission.findMany({ orderBy: { turn: "asc" } })).map(({ status }) => status);
    await expect.poll(statuses).toEqual(["running", "queued", "done", "done", "done"]);
    endReplays();
    await queue.whenIdle();
    await queue.close();
    expect(await db.grade.count()).toBe(5);
  });

  it("alternates between classes, with a flood and bulk work last, as the places in line say", async () => {
    const db = await databases.fresh();
    const names = new Map<string, string>();
    async function enroll(classId: string, name: string, submissions = 1) {
      const viewer = await person(db);
      await db.classMember.create({ data: { classId, name, userId: viewer.id } });
      const sent = Array.from({ length: submissions }, (_, n) =>
        submit(db, viewer, lab, { files: { "queue.ts": `// ${n}` } }),
      );
      for (const { id } of await Promise.all(sent)) names.set(id, name);
    }
    for (const id of ["a", "b"])
      await db.class.create({ data: { id, name: id, code: id, timeZone: "UTC" } });
    await enroll("a", "bulk");
    await db.submission.updateMany({ data: { turn: 0 } });
    await enroll("a", "flood", 3);
    for (const name of ["a1", "a2", "a3", "a4"]) await enroll("a", name);
    await enroll("b", "b1");
    const places = [...(await readQueueOrder(db))].map(
      ([id, place]) => `${place} ${names.get(id)}`,
    );
    const graded: (string | undefined)[] = [];
    const queue = await start({
      db,
      gradeKey,
      concurrency: 1,
      grade: async (job) => {
        graded.push(names.get(job.submissionId));
        return reportOf(job);
      },
    });
    await queue.whenIdle();
    await queue.close();
    expect(graded).toEqual(["flood", "b1", "a1", "a2", "a3", "a4", "flood", "flood", "bulk"]);
    expect(places).toEqual(graded.slice(0, -1).map((name, index) => `${index + 1} ${name}`));
  });

  it("grades no more at once than the machine has room for", async () => {
    const db = await databases.fresh();
    for (let n = 0; n < 6; n++) await submit(db, await person(db), lab, input);
    let room = 0;
    let running = 0;
    const runningAtStart: number[] = [];
    const queue = await start({
      db,
      gradeKey,
      concurrency: 4,
      room: () => room,
      pollMs: long,
      grade: async (job) => {
        runningAtStart.push(++running);
        await db.submission.count();
        running -= 1;
        return reportOf(job);
      },
    });
    await queue.whenIdle();
    expect(runningAtStart).toEqual([]);
    room = 1;
    await queue.whenIdle();
    expect(runningAtStart).toEqual([1, 1, 1, 1, 1, 1]);
    await queue.close();
  });

  it("starts a replay although labs take all the room", async () => {
    const db = await databases.fresh();
    for (const id of ["queue", "cluster-dns"])
      await submit(db, await person(db), { ...lab, id }, input);
    const queue = await start({
      db,
      gradeKey,
      concurrency: 2,
      replays: { concurrency: 2, kinds: jobKinds(["queue"]) },
      room: () => 1,
      pollMs: 5,
      grade: async (job, signal) => {
        if (job.lab === "queue" && !signal.aborted) await once(signal, "abort");
        return reportOf(job);
      },
    });
    await expect.poll(() => db.grade.count()).toBe(1);
    await queue.close();
  });

  it("does not let a job of the slow lane take the only place that the machine has room for", async () => {
    const db = await databases.fresh();
    const hog = await person(db);
    await moveToSlowLane(db, hog.id);
    await submit(db, hog, lab, input);
    await submit(db, await person(db), lab, input);
    const queue = await start({
      db,
      gradeKey,
      concurrency: 2,
      room: () => 1,
      grade: async (job, signal) => {
        if (job.slowLane && !signal.aborted) await once(signal, "abort");
        return reportOf(job);
      },
    });
    await expect.poll(() => db.grade.count()).toBe(1);
    await queue.close();
  });

  it("keeps half of the graders free of people whose runs exhaust the limits", async () => {
    const db = await databases.fresh();
    const hogs = [await person(db), await person(db)];
    let stuck = 0;
    const queue = await start({
      db,
      gradeKey,
      concurrency: 2,
      isCostly: () => true,
      grade: async (job, signal) => {
        if (job.files["queue.ts"] === "endless" && !signal.aborted) {
          stuck += 1;
          await once(signal, "abort");
        }
        return reportOf(job);
      },
    });
    for (const hog of hogs) await submit(db, hog, lab, input);
    await queue.whenIdle();
    for (const hog of hogs) await submit(db, hog, lab, { files: { "queue.ts": "endless" } });
    await submit(db, await person(db), lab, input);
    queue.wake();
    await expect.poll(async () => stuck + (await db.grade.count())).toBe(4);
    expect(stuck).toBe(1);
    await queue.close();
  });
}
