import { expect, it, onTestFinished, vi } from "vitest";
import { packFiles } from "@/lib/progress/files";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from "./actions";
import { keepClassesCurrent } from "./background";
import { findChangedQuestions } from "./course/changed-questions";
import { recordPublished } from "./course/published";
import { recordAllArrivedGrades } from "./history/record";
import { requireExam } from "./model/exam";
import { refreshStaleGradeCaches } from "./scoring/grade-cache";
import { getGradebook } from "./scoring/gradebook";
import { attempt, catalogOf, enroll, lab, newClass } from "./testing";
import { choose, examContent, examOf, sit } from "./testing/exams";
import { mission, replayUnfinished, runOf, save } from "./testing/missions";
import { getTally } from "./testing/quiz";
import { startMission } from "./work/missions";

vi.mock("node:timers/promises", async (importOriginal) => ({
  ...(await importOriginal<object>()),
  setTimeout: async () => undefined,
}));

const databases = onSqlite();
const damaged = "{ damaged";

async function setUp() {
  const teacher = await newClass(await databases.fresh());
  const ada = await enroll(teacher);
  const bob = await enroll(teacher);
  const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const readLog = () => log.mock.calls.map((parts) => parts.join(" ")).join("\n");
  return { teacher, db: teacher.db, ada, bob, readLog };
}

it("runs the last job although all others fail", async () => {
  const { readLog } = await setUp();
  const stopping = new AbortController();
  const site = () => Promise.reject(new Error("no course"));
  let rounds = 0;
  async function replay(): Promise<void> {
    if (++rounds === 2) stopping.abort();
  }
  await keepClassesCurrent(site, [{ description: "replay", run: replay }], stopping.signal, true);
  expect(readLog().match(/Could not record the course.*no course/g)).toHaveLength(2);
  expect(readLog().match(/Could not send grades.*no course/g)).toHaveLength(2);
});

it("refreshes the results of the students after one that fails", async () => {
  const { teacher, db, ada, bob, readLog } = await setUp();
  await attempt(ada, "2020-01-01");
  await attempt(bob, "2020-01-01");
  const loadCodeMatcher = vi
    .fn()
    .mockRejectedValueOnce(new Error("unreadable"))
    .mockResolvedValue(() => []);
  await refreshStaleGradeCaches({ ...teacher, loadCodeMatcher });
  const stale = await db.transcript.findMany({ where: { stale: true } });
  expect(stale).toHaveLength(1);
  expect(readLog()).toMatch(new RegExp(`user ${stale[0]?.userId}.*unreadable`));
});

it("keeps a score whose files are damaged, and counts no damaged grade", async () => {
  const { teacher, db, ada, bob, readLog } = await setUp();
  await actions.assign(teacher, { item: "lab:queue", due: "2020-02-01T00:00" });
  const ofAda = await attempt(ada, "2020-01-01");
  const ofBob = await attempt(bob, "2020-01-01");
  await attempt(bob, "2020-01-02", { "one.a": "" });
  await db.submission.update({ where: { id: ofAda }, data: { files: damaged } });
  await db.grade.update({ where: { submissionId: ofBob }, data: { report: damaged } });
  const { rows } = await getGradebook({ ...teacher, loadCodeMatcher: async () => () => [] });
  const resultOf = (id: string) => rows.find(({ student }) => student.id === id)?.results[0];
  expect(resultOf(ada.memberId)).toMatchObject({ score: 10, counts: true });
  // Leaving the assignment out of the total would reward a wrong signature.
  expect(resultOf(bob.memberId)).toMatchObject({ score: 0, counts: true });
  expect(readLog()).toContain(`Could not read the files of submission ${ofAda}`);
  expect(readLog()).toContain(`The grade of submission ${ofBob} does not count`);
});

it("holds the exam score of a student whose question is damaged, and scores the others", async () => {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") });
  onTestFinished(() => void vi.useRealTimers());
  const { teacher, db, ada, bob, readLog } = await setUp();
  const tasks = [{ kind: "question", points: 6, pool: ["intro/one"] }];
  const { examId } = await examOf(teacher, { tasks });
  for (const student of [ada, bob]) {
    const paper = await sit(student, examId);
    await choose(
      student,
      examId,
      paper,
      paper.tasks.find((task) => task.kind === "question")!,
      ["X"],
    );
  }
  const { id } = await db.draw.findFirstOrThrow({ where: { memberId: ada.memberId } });
  await db.draw.update({ where: { id }, data: { solution: damaged, comparedWith: null } });
  vi.setSystemTime(Date.parse("2027-04-02T01:00Z"));

  const { rows } = await getGradebook(teacher);
  const resultOf = (member: string) =>
    rows.find(({ student }) => student.id === member)?.results[0];
  expect(resultOf(ada.memberId)).toMatchObject({ hold: "unverified", counts: true });
  expect(resultOf(bob.memberId)).toMatchObject({ score: 6, counts: true });
  expect(readLog()).toContain(`draw ${id}`);
  expect(await getTally(teacher, examId, "intro/one")).toMatchObject([{ students: 1 }]);
  const changed = { ...teacher, examContent: { ...examContent, version: async () => "changed" } };
  expect(
    await findChangedQuestions(changed, await requireExam(db, teacher.classId, examId)),
  ).toEqual([]);
});

it("keeps a score entered by hand whose marks are damaged", async () => {
  const { teacher, db, ada, readLog } = await setUp();
  await actions["add-column"](teacher, { name: "Talk", rubric: [{ name: "Clear", points: 5 }] });
  const { id: assignmentId } = await db.assignment.findFirstOrThrow();
  const entry = { assignmentId, memberId: ada.memberId, hundredths: 400, reason: "" };
  await db.adjustment.create({ data: { ...entry, marks: damaged } });
  const { rows } = await getGradebook(teacher);
  expect(rows.flatMap(({ results }) => results)).toContainEqual(
    expect.objectContaining({ score: 4 }),
  );
  expect(readLog()).toContain("Adjustment.marks");
});

it("adds the classmates' new grades to the history if one student's results fail", async () => {
  const { teacher, db, ada, bob, readLog } = await setUp();
  await actions.assign(teacher, { item: "lab:queue" });
  const { id: changeId } = await db.classChange.findFirstOrThrow();
  const ofAda = await attempt(ada, "2020-01-01");
  const ofBob = await attempt(bob, "2020-01-01");
  for (const submissionId of [ofAda, ofBob])
    await db.awaitedGrade.create({ data: { changeId, submissionId } });
  await db.submission.update({ where: { id: ofAda }, data: { files: packFiles({ odd: "" }) } });
  function match(files: object): [] {
    if ("odd" in files) throw new Error("unreadable");
    return [];
  }
  await recordAllArrivedGrades({ ...teacher, loadCodeMatcher: async () => match });
  expect(await db.awaitedGrade.findMany()).toMatchObject([{ submissionId: ofAda }]);
  expect(readLog()).toMatch(new RegExp(`member ${ada.memberId}.*unreadable`));
});

it("queues the final replays after a damaged run", async () => {
  const { teacher, db, ada, bob, readLog } = await setUp();
  await actions.assign(teacher, { item: "mission:outage", due: "2020-02-01T00:00" });
  for (const [index, student] of [ada, bob].entries()) {
    const { seed } = await startMission(student, mission);
    await save(student, runOf(seed, ["fix"]), Date.UTC(2020, 0, 1 + index));
  }
  const { id } = await db.missionRun.findFirstOrThrow({ orderBy: { receivedAt: "desc" } });
  await db.missionRun.update({ where: { id }, data: { recording: damaged } });
  expect(await replayUnfinished(teacher)).toBe(1);
  expect(readLog()).toMatch(new RegExp(`mission run ${id}.*MissionRun.recording`));
});

it("records the course for the other classes and drafts, and returns what failed", async () => {
  const { teacher, db, ada, bob, readLog } = await setUp();
  const other = await newClass(db);
  for (const each of [teacher, other]) await actions.assign(each, { item: "lab:queue" });
  await db.assignment.updateMany({ where: { classId: teacher.classId }, data: { given: damaged } });
  const [first = "", second = ""] = [ada.viewer.id, bob.viewer.id].sort();
  const draft = { lab: lab.id, revision: 1, filesHash: "", device: "", updatedAt: new Date() };
  await db.draft.create({ data: { ...draft, userId: first, files: damaged } });
  await db.draft.create({ data: { ...draft, userId: second, files: packFiles(lab.starter) } });

  const catalog = catalogOf({ ...lab, translated: { zh: {} } });
  const failed = await recordPublished({ ...teacher, catalog });
  expect(failed).toMatchObject([{ description: expect.stringContaining(teacher.classId) }]);
  expect(await db.draft.findMany({ where: { starter: null } })).toMatchObject([{ userId: first }]);
  expect(readLog()).toContain("Assignment.given");
  expect(readLog()).toContain(`draft of user ${first}`);
});
