import { expect, it } from "vitest";
import type { Database } from "@/lib/db";
import type { Report } from "@/lib/contract/report";
import { onEachDatabase } from "@/tests/helpers/databases";
import { getPasses } from "./lessons";
import { startGradingQueue } from "./queue";
import { regradeTimeouts } from "./regrade-timeouts";
import { getSubmission, listSubmissions, submit } from "./submissions";
import { gradeKey, lab, person, reportOf } from "./testing";

/** A submission as version 0.1 has graded it. */
async function graded(
  db: Database,
  viewer: Awaited<ReturnType<typeof person>>,
  text: string,
  part: Partial<Report>,
): Promise<string> {
  const { id } = await submit(db, viewer, lab, { files: { "queue.ts": text } });
  const queue = await startGradingQueue({
    db,
    gradeKey,
    concurrency: 1,
    grade: async (job) => reportOf(job, part),
  });
  await queue.whenIdle();
  await queue.close();
  return id;
}

const timeout: Partial<Report> = { verdict: "failed", stop: { code: "timeout", test: "add" } };

onEachDatabase("submissions that failed by a fault of the site", (databases) => {
  it("are graded again, once; the student sees the new result, and everything else stays", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const passed = await graded(db, viewer, "// right", {});
    const wrong = await graded(db, viewer, '// "stop":{"code":"timeout"', {
      verdict: "failed",
      stop: { code: "too-slow", message: '"stop":{"code":"timeout"' },
    });
    const full = await graded(db, viewer, "// a leak", {
      verdict: "failed",
      stop: { code: "out-of-memory" },
    });
    const slow = await graded(db, viewer, "// right, on a busy machine", timeout);
    const died = await graded(db, viewer, "// the grader died", {
      verdict: "failed",
      stop: { code: "out-of-memory", message: "the sandbox's process ended (SIGKILL)" },
    });
    const before = await getPasses(db, viewer);

    expect(await regradeTimeouts(db)).toBe(2);
    const states = Object.fromEntries(
      (await listSubmissions(db, viewer)).map((submission) => [
        submission.id,
        submission.verdict ?? submission.state,
      ]),
    );
    expect(states).toEqual({
      [passed]: "passed",
      [wrong]: "failed",
      [full]: "failed",
      [slow]: "queued",
      [died]: "queued",
    });
    expect(await getPasses(db, viewer)).toEqual(before);

    const queue = await startGradingQueue({
      db,
      gradeKey,
      concurrency: 1,
      grade: async (job) => reportOf(job),
    });
    await queue.whenIdle();
    await queue.close();
    expect(await getSubmission(db, viewer, gradeKey, slow)).toMatchObject({
      verdict: "passed",
      genuine: true,
    });

    await graded(db, viewer, "// later", timeout);
    expect(await regradeTimeouts(db)).toBe(0);
  });

  it("are all found though the first start was killed in the middle", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    for (const text of ["// 1", "// 2", "// 3"]) await graded(db, viewer, text, timeout);
    let updates = 0;
    const dying = db.$extends({
      query: {
        submission: {
          update: ({ args, query }) => {
            updates += 1;
            if (updates === 2) throw new Error("killed");
            return query(args);
          },
        },
      },
    }) as unknown as Database;
    await expect(regradeTimeouts(dying)).rejects.toThrow("killed");
    expect((await listSubmissions(db, viewer)).map(({ state }) => state).sort()).toEqual([
      "graded",
      "graded",
      "queued",
    ]);
    expect(await regradeTimeouts(db)).toBe(2);
    expect((await listSubmissions(db, viewer)).map(({ state }) => state)).toEqual([
      "queued",
      "queued",
      "queued",
    ]);
  });
});
