import { expect, it } from "vitest";
import { submit } from "@/lib/progress/submissions";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from "../actions";
import type { Scope } from "../model/access";
import { getRegrades } from "../reports/regrades";
import { getGradebook } from "../scoring/gradebook";
import { attempt, enroll, lab, newClass } from "../testing";
import { courseOf, gradeStages, labWith, publish } from "../testing/course";
import { listCourseProblems } from "./problems";

const databases = onSqlite();
const homework = { item: "lab:queue", points: 30, partialCredit: true };

/** The test lab, after "start" has been split from its stage "one". */
const unmarked = labWith(["start", "two", "one"]);
const recut = {
  ...unmarked,
  groups: unmarked.groups.map((each) =>
    each.id === "start" ? { ...each, splitFrom: "one" } : each,
  ),
};

async function scoresIn(teacher: Scope): Promise<(number | undefined)[]> {
  const { rows } = await getGradebook(teacher);
  return rows.flatMap(({ results }) => results.map((each) => each?.score));
}

async function classBeforeSplit() {
  const teacher = await newClass(await databases.fresh());
  await publish([teacher], courseOf([lab]));
  return { teacher, student: await enroll(teacher) };
}

it.each([
  ["of this release", {}],
  ["from before release 1.1", { given: null }],
])("keeps the partial credit of an assignment %s", async (_release, data) => {
  const { teacher, student } = await classBeforeSplit();
  const { id: assignmentId } = await actions.assign(teacher, homework);
  await teacher.db.assignment.updateMany({ data: { points: 30, ...data } });
  await attempt(student, "2020-02-01", { "two.a": "" });
  await publish([teacher], courseOf([recut]));
  expect(await scoresIn(teacher)).toEqual([15]);
  expect((await listCourseProblems(teacher)).map(({ kind }) => kind)).toEqual(["tests"]);

  await actions.regrade(teacher, { assignmentId, reason: "New tests" });
  await gradeStages(teacher, () => ["two"]);
  expect((await getRegrades(teacher, assignmentId)).rows).toMatchObject([{ change: "same" }]);
  expect(await scoresIn(teacher)).toEqual([15]);
});

it("completes an assignment of an old stage only with all of its parts", async () => {
  const { teacher, student } = await classBeforeSplit();
  await actions.assign(teacher, { item: "stage:queue:one", points: 10 });
  await publish([teacher], courseOf([recut]));
  for (const [failing, score] of [
    [["start"], 0],
    [["one"], 0],
    [["two"], 10],
  ] as const) {
    await submit(teacher.db, student.viewer, recut, { files: { "queue.ts": failing.join() } });
    await gradeStages(teacher, () => failing);
    expect(await scoresIn(teacher)).toEqual([score]);
  }
});

it.each([
  [{ item: "stage:queue:start", points: 10 }, 10],
  [homework, 20],
])("counts a pass from before the split for %j", async (terms, score) => {
  const { teacher, student } = await classBeforeSplit();
  await attempt(student, "2020-02-01", { "two.a": "" });
  await publish([teacher], courseOf([recut]));
  await actions.assign(teacher, terms);
  expect(await scoresIn(teacher)).toEqual([score]);
});

it("gives a new assignment partial credit for a stage whose split-off part fails", async () => {
  const { teacher, student } = await classBeforeSplit();
  await publish([teacher], courseOf([recut]));
  await actions.assign(teacher, homework);
  for (const [failing, score] of [
    [["start", "one"], 10],
    [["start"], 20],
  ] as const) {
    await submit(teacher.db, student.viewer, recut, { files: { "queue.ts": failing.join() } });
    await gradeStages(teacher, () => failing);
    expect(await scoresIn(teacher)).toEqual([score]);
  }
});

it("keeps an old stage's suggested points, and names its parts", () => {
  const itemIn = (version: typeof lab) => courseOf([version]).catalog.items.get("stage:queue:one");
  expect(itemIn(recut)?.points).toBe(itemIn(lab)?.points);
  expect(itemIn(recut)?.title.en).toBe("Queue · one (with stage 1)");
});
