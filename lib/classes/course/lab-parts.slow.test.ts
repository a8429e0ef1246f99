/** An assignment that combines some of a lab's stages. */
import { expect, it } from "vitest";
import { submit } from "@/lib/progress/submissions";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { listAssignments } from "../model/assignments";
import { getGradebook } from "../scoring/gradebook";
import { enroll, newClass } from "../testing";
import { courseOf, gradeStages, labWith, publish } from "../testing/course";
import { askSolution } from "../testing/holds";
import { listCourseProblems } from "./problems";

const databases = onSqlite();
const lab = labWith(["one", "two", "three"]);
const item = "lab:queue:one,three";

async function setUp(terms: object) {
  const teacher = await newClass(await databases.fresh());
  await publish([teacher], courseOf([lab]));
  const student = await enroll(teacher);
  const { id: assignmentId } = await actions.assign(teacher, { item, points: 10, ...terms });
  const getResult = async () => (await getGradebook(teacher)).rows[0]?.results[0];
  async function submitFailing(...stages: string[]) {
    await submit(teacher.db, student.viewer, lab, { files: { "queue.ts": stages.join() } });
    await gradeStages(teacher, () => stages);
    return getResult();
  }
  return { teacher, student, assignmentId, getResult, submitFailing };
}

it.each([
  [true, 5],
  [false, 0],
])("counts only its own stages, with partialCredit %s", async (partialCredit, half) => {
  const { submitFailing } = await setUp({ partialCredit });
  expect(await submitFailing("three")).toMatchObject({ score: half, status: "started" });
  expect(await submitFailing("two")).toMatchObject({ score: 10, status: "done", stagesPassed: 2 });
});

it("withholds the lab's reference, is copied with the class, and refuses an unknown stage", async () => {
  const { teacher, student } = await setUp({ withholdReference: true });
  expect(await askSolution(teacher, student.viewer, "queue")).toBe("assigned");
  const { id: classId } = await actions.copy(teacher, { name: "Fall", firstDue: "2099-01-05" });
  expect(await listAssignments({ ...teacher, classId })).toMatchObject([
    { item, title: { en: "Queue · stages 1, 3" }, stages: ["one", "three"], leftOut: false },
  ]);
  await expect(actions.assign(teacher, { item: "lab:queue:one,tow" })).rejects.toMatchObject({
    code: "not-found",
  });
});

it("keeps its scores when the lab changes, until an instructor adopts the new stages", async () => {
  const { teacher, assignmentId, getResult, submitFailing } = await setUp({ partialCredit: true });
  const listKinds = async () => (await listCourseProblems(teacher)).map(({ kind }) => kind);
  await submitFailing("three");
  await publish([teacher], courseOf([labWith(["one", "two", "three", "four"])]));
  expect(await listKinds()).not.toContain("lab");
  await publish([teacher], courseOf([labWith(["one", "two"])]));
  expect(await listKinds()).toContain("lab");
  expect(await getResult()).toMatchObject({ score: 5 });
  await actions["adopt-lab"](teacher, { assignmentId });
  expect(await getResult()).toMatchObject({ score: 10 });
});
