import { expect, it } from "vitest";
import { submit } from "@/lib/progress/submissions";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { createRenamer } from "../history/current-names";
import { wantedColumns } from "../lti/columns";
import type { Scope } from "../model/access";
import { listShares } from "../model/assigned-stages";
import { csvWriters } from "../reports/csv";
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
  expect(itemIn(recut)?.title.en).toBe("Queue · stages 1, 3");
});

it.each([
  ["of release 1.2", "Queue · Stage 1: the queue"],
  ["of release 1.3", "Queue · Stage 3: metrics (with stages 1–2)"],
])("keeps the column's name of an assignment %s, also after adopting", async (_release, name) => {
  const { teacher } = await classBeforeSplit();
  const { id: assignmentId } = await actions.assign(teacher, { item: "stage:queue:one" });
  const given = { title: { en: name, zh: name }, stages: ["one", "two"], files: ["queue.ts"] };
  await teacher.db.assignment.updateMany({ data: { given: JSON.stringify(given) } });
  await publish([teacher], courseOf([recut]));
  await actions["adopt-lab"](teacher, { assignmentId });

  const book = await getGradebook(teacher);
  expect(book.assignments[0]?.title.en).toBe("Queue · stages 1, 3");
  for (const write of Object.values(csvWriters)) expect(write(book, [], "en")).toContain(name);
  expect(wantedColumns(book.assignments, [])).toMatchObject([{ label: { en: name } }]);
  expect(createRenamer(book.assignments)(given.title).en).toBe("Queue · stages 1, 3");
});

it("counts today's stages for an assignment from before the split, also once archived", async () => {
  const { teacher, student } = await classBeforeSplit();
  await actions.assign(teacher, homework);
  await attempt(student, "2020-02-01", { "two.a": "" });
  await actions.archive(teacher, { archived: true });
  await publish([teacher], courseOf([recut]));
  const { assignments, rows } = await getGradebook(teacher);
  expect(rows[0]?.results).toMatchObject([
    { score: 15, stagesPassed: 1, stageCount: { passed: 2, total: 3 } },
  ]);
  expect(listShares(teacher.catalog, assignments[0]!)).toEqual([[1, 3], [2]]);
});

it.each([
  ["start", 10],
  ["one", 5],
])("assigns a stage without its parts, so a failure in %s earns %i", async (failing, score) => {
  const { teacher, student } = await classBeforeSplit();
  await publish([teacher], courseOf([recut]));
  await actions.assign(teacher, { ...homework, item: "lab:queue:two,one.alone", points: 10 });

  await submit(teacher.db, student.viewer, recut, { files: { "queue.ts": "// mine" } });
  await gradeStages(teacher, () => [failing]);

  expect(await scoresIn(teacher)).toEqual([score]);
  expect((await getGradebook(teacher)).assignments).toMatchObject([
    { title: { en: "Queue · stages 2–3" }, assignedStages: [{ id: "two" }, { id: "one" }] },
  ]);
  expect(await listCourseProblems(teacher)).toEqual([]);
});
