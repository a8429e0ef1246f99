import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { claimSubmission } from "./claim";
import { recordGrade } from "./record";
import { getSubmission, submit } from "./submissions";
import { gradeKey, lab, person, reportOf } from "./testing";

const input = { files: { "queue.ts": "// mine" } };
/** A lease that outlasts any test, in ms. */
const long = 3_600_000;

onEachDatabase("claiming a submission", (databases) => {
  it("records one of two grades of the same submission: the one whose lease holds", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const { id } = await submit(db, viewer, lab, input);
    const slow = await claimSubmission(db, "elsewhere/1/a/0", 1_000, new Date(Date.now() - 10_000));
    const quick = await claimSubmission(db, "elsewhere/1/a/1", long);
    if (!slow || !quick) throw new Error("both should have claimed it");
    const outcomes = await Promise.all([
      recordGrade(db, gradeKey, slow, reportOf(slow, { verdict: "failed" })),
      recordGrade(db, gradeKey, quick, reportOf(quick)),
    ]);
    expect(outcomes.map((outcome) => outcome.recorded)).toEqual([false, true]);
    expect(await getSubmission(db, viewer, gradeKey, id)).toMatchObject({ verdict: "passed" });
  });

  it("lets people take turns, so that one with many submissions delays their own only", async () => {
    const db = await databases.fresh();
    const many = await person(db);
    const few = await person(db);
    const late = await person(db);
    const waits = async (viewer: typeof many, n: number) =>
      (await submit(db, viewer, lab, { files: { "queue.ts": `// ${n}` } })).id;
    const flood = [
      await waits(many, 1),
      await waits(many, 2),
      await waits(many, 3),
      await waits(many, 4),
    ];
    const claim = async () => {
      const job = await claimSubmission(db, "elsewhere/1/a/0", long, new Date(), 2);
      return job?.submissionId;
    };
    expect(await claim()).toBe(flood[0]);
    const one = await waits(few, 1);
    expect(await claim()).toBe(one);
    expect(await claim()).toBe(flood[1]);
    const last = await waits(late, 1);
    expect(await claim()).toBe(last);
    // The other submissions wait, because one person gets at most two graders at a time.
    expect(await claim()).toBeUndefined();
  });

  it("lets each submission be claimed by one of many", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    for (let n = 0; n < 5; n += 1)
      await submit(db, viewer, lab, { files: { "queue.ts": `// ${n}` } });
    const claims = await Promise.all(
      Array.from({ length: 8 }, (_, n) => claimSubmission(db, `elsewhere/1/a/${n}`, long)),
    );
    const taken = claims.flatMap((job) => (job ? [job.submissionId] : []));
    expect(new Set(taken).size).toBe(5);
    expect(taken).toHaveLength(5);
  });
});
