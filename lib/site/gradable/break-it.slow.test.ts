import { afterAll, describe, expect, it } from "vitest";
import { actions } from "@/lib/classes/actions";
import { createCatalog } from "@/lib/classes/model/catalog";
import { getExaminedAttempt } from "@/lib/classes/reports/oral-check";
import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { enroll, newClass } from "@/lib/classes/testing";
import { breakItId } from "@/lib/contract/break-it";
import type { Report } from "@/lib/contract/report";
import { createGraderPool } from "@/lib/grader/server/pool";
import { readBreakIt, testWith } from "@/lib/lab-folder/break-it";
import { readLab } from "@/lib/lab-folder/sources";
import { getSubmission, submit } from "@/lib/progress";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { gradeKey } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { findBreakIt, labsWithBreakIt, ownBug } from "../break-it";
import { findGradable, requireGradable } from ".";

const pool = createGraderPool({ size: 1 });
afterAll(() => pool.close());
const databases = onSqlite();

const { bugs, maxSteps } = readBreakIt(await readLab(process.cwd(), "workqueue"))!;
const testOf = (bug: number): string => bugs.find(({ number }) => number === bug)!.test;

/** In bug 1, `add` ignores an item that a worker has. */
async function grade(test: string): Promise<Report> {
  const gradable = await requireGradable(breakItId("workqueue", 1));
  return gradable.grade(pool, { files: { "test.ts": test }, seed: 1 });
}

const failed = ({ tests }: Report): string[] =>
  tests.flatMap(({ id, status }) => (status === "passed" ? [] : [id.replace("expose.", "")]));
const firstFailure = ({ tests }: Report) => tests.find(({ failure }) => failure)?.failure;
const importing = (statements: string): string =>
  `import { Queue } from "./queue";\n${testWith(statements)}`;

describe("a test", () => {
  it("passes if it fails on the faulty version alone", async () => {
    expect((await grade(testOf(1))).verdict).toBe("passed");
  });

  it("fails if it is for another bug", async () => {
    expect(failed(await grade(testOf(3)))).toEqual(["faulty"]);
  });

  it("fails if the solutions fail it too, and the report names the step and its line", async () => {
    const report = await grade(testWith('t.add("a");\nt.len().expect(2);'));
    expect(failed(report)).toEqual(["reference", "alternative"]);
    expect(firstFailure(report)).toMatchObject({
      message: { en: expect.stringContaining("Step 2, len()") },
      expected: "2",
      actual: "1",
      at: { file: "test.ts", line: 5 },
    });
  });

  it("fails if only the second solution fails it", async () => {
    // The contract leaves open the order of items that are due at the same time.
    const delays = 'for (const item of ["a", "b", "c"]) t.addAfter(item, 50);';
    const report = await grade(testWith(`${delays} t.wait(50); t.get(); t.get().expect("c");`));
    expect(failed(report)).toEqual(["alternative", "faulty"]);
  });

  it.each([
    ["has no expectation", 't.add("a");', "expects nothing"],
    ["has two expectations", "t.len().expect(0); t.get().expect(null);", "only one"],
    [
      "is one step too long",
      `for (let i = 0; i < ${maxSteps}; i++) t.len(); t.len().expect(0);`,
      `at most ${maxSteps} steps`,
    ],
    ["has a huge argument", 't.add("a".repeat(1e6)); t.len().expect(1);', "characters"],
    ["has an argument outside the contract", "t.add(null); t.len().expect(1);", "a name"],
    ["takes an inherited method for a step", "t.toString().expect(1);", "no such step"],
  ])("is refused if it %s", async (_, statements, message) => {
    const report = await grade(testWith(statements));
    expect(report.verdict).toBe("failed");
    expect(firstFailure(report)?.message?.en).toContain(message);
  });
});

describe("a hostile test cannot tell the versions apart", () => {
  const empty = "t.len().expect(0);";

  it.each([
    ["by reading a result", "t.len().expect(0); if (t.len() === 0) t.len().expect(1);"],
    [
      "by its stack trace",
      'const { stack = "" } = new Error(); t.len().expect(/faulty/i.test(stack) ? 1 : 0);',
    ],
    [
      "by expecting again later",
      "const step = t.len(); step.expect(0); void Promise.resolve().then(() => step.expect(1));",
    ],
    [
      "by a step that only the faulty version refuses",
      `${empty} t.add("a"); t.get(); t.add("a"); t.done("a"); t.get(); t.done("a");`,
    ],
  ])("%s", async (_, statements) => {
    expect(failed(await grade(testWith(statements)))).toEqual(["faulty"]);
  });

  it("by inspecting the faulty version, because every version gets the same expectation", async () => {
    const isFaulty = 'Queue.name === "Queue" && Queue.prototype.add.length === 1';
    const report = await grade(importing(`t.len().expect(${isFaulty} ? 1 : 0);`));
    expect(failed(report)).toEqual(["reference", "alternative"]);
  });

  it("by changing the faulty version's classes", async () => {
    const report = await grade(importing(`Queue.prototype.len = () => 7;\n${empty}`));
    expect(failed(report)).toEqual(["faulty"]);
  });

  it("by changing them while its module loads", async () => {
    const report = await grade(`${importing(empty)}Queue.prototype.len = () => 7;\n`);
    expect(failed(report)).toEqual(["faulty"]);
  });

  it("by sending a faulty version of its own", async () => {
    const { starter } = (await findBreakIt("workqueue"))!;
    const queue = starter["queue.ts"]!.replace("return this.queue.length;", "return 7;");
    expect(queue).toContain("return 7;");
    const gradable = await requireGradable(breakItId("workqueue", 1));
    const files = { "test.ts": testWith(empty), "queue.ts": queue };
    expect(failed(await gradable.grade(pool, { files, seed: 1 }))).toEqual(["faulty"]);
  });

  it("by running out of fuel", async () => {
    const report = await grade(
      testWith(`${empty} void Promise.resolve().then(() => { for (;;); });`),
    );
    expect(report).toMatchObject({ verdict: "failed", stop: { code: "too-slow" } });
  });
});

it("knows no bug that the lab lacks, and no exercise of a lab without one", async () => {
  expect(await findGradable(breakItId("workqueue", 99))).toBeUndefined();
  expect(await findGradable(breakItId("helm"))).toBeUndefined();
});

it("scores an assignment by each student's own bug, and not by practice", async () => {
  const db = await databases.fresh();
  const labs = (await labsWithBreakIt()).filter(({ id }) => id === "workqueue");
  const catalog = createCatalog([{ id: "intro", title: { en: "", zh: "" }, labs }]);
  const teacher = { ...(await newClass(db)), catalog };
  const ada = await enroll(teacher);
  const bo = await enroll(teacher);
  await actions.assign(teacher, { item: "break-it:workqueue", points: 7 });
  const exercise = (await findBreakIt("workqueue"))!;
  // Neither of these two tests exposes the other's bug.
  await db.bugDraw.create({ data: { userId: ada.viewer.id, lab: "workqueue", bug: "3" } });
  await db.bugDraw.create({ data: { userId: bo.viewer.id, lab: "workqueue", bug: "1" } });
  expect((await ownBug(db, ada.viewer.id, exercise)).number).toBe(3);

  async function send({ viewer }: typeof ada, id: string) {
    const gradable = await requireGradable(id);
    const files = { "test.ts": testOf(3) };
    const stored = await submit(db, viewer, gradable.submittable(files), { files });
    const job = (await claimSubmission(db, "test/1/a/0", 3_600_000))!;
    const report = await gradable.grade(pool, { files, seed: 1 }, { db, userId: viewer.id });
    await recordGrade(db, gradeKey, job, report);
    return getSubmission(db, viewer, gradeKey, stored.id);
  }
  const passed = await send(ada, breakItId("workqueue"));
  expect(passed.verdict).toBe("passed");
  expect(Object.keys(passed.files)).toEqual(["test.ts"]);
  await expect(getExaminedAttempt(teacher, passed.id)).rejects.toMatchObject({ code: "not-found" });
  expect((await send(bo, breakItId("workqueue"))).verdict).toBe("failed");
  expect((await send(bo, breakItId("workqueue", 3))).verdict).toBe("passed");

  const { rows } = await getGradebook(teacher);
  const scoreOf = ({ memberId }: typeof ada) =>
    rows.find(({ student }) => student.id === memberId)?.results[0]?.score;
  expect([scoreOf(ada), scoreOf(bo)]).toEqual([7, 0]);
  const agendaOf = async (id: string) => (await loadOpenLabWork(teacher, bo.viewer, [id])).length;
  expect(await agendaOf(breakItId("workqueue"))).toBe(1);
  expect(await agendaOf(breakItId("workqueue", 3))).toBe(0);
});
