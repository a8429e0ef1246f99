import { expect, it, onTestFinished, vi } from "vitest";
import { starterChanges } from "@/lib/contract/starter-changes";
import type { Database } from "@/lib/db";
import { getDraft, saveDraft } from "@/lib/progress/drafts";
import { submit } from "@/lib/progress/submissions";
import { onOneDatabase } from "@/tests/helpers/databases";
import { refused } from "@/tests/helpers/lms/campus";
import type { Scope } from "../model/access";
import { actions } from "../actions";
import { createCatalog } from "../model/catalog";
import { dayMs } from "../basics/time";
import { examContent, examOf, inMinutes } from "../testing/exams";
import { getGradebook } from "../scoring/gradebook";
import { listOverdueStudents } from "../reports/help";
import { startMission } from "../work/missions";
import { mission, runOf, save } from "../testing/missions";
import { attempt, enroll, lab, newClass } from "../testing";
import { listAffected } from "./affected";
import { listCourseProblems } from "./problems";
import { courseOf, gradeStages, labWith, publish } from "../testing/course";

const homework = { item: "lab:queue", points: 30, partialCredit: true };
const longer = labWith(["one", "two", "three"]);
const corrected = { ...lab, version: "v2" };

async function scoresIn(teacher: Scope): Promise<string[]> {
  const results = (await getGradebook(teacher)).rows.flatMap((row) => row.results);
  return results.map((each) => `${each?.status} ${each?.counts || each?.score ? each.score : "-"}`);
}

const kindsIn = async (teacher: Scope) =>
  (await listCourseProblems(teacher)).map(({ kind }) => kind);

/** A class whose only student has passed one of two stages. */
async function halfway(db: Database, terms: object = {}) {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const teacher = await newClass(db);
  await publish([teacher], courseOf([lab]));
  const student = await enroll(teacher);
  const { id: assignmentId } = await actions.assign(teacher, { ...homework, ...terms });
  await attempt(student, "2020-02-01", { "two.a": "" }, { source: "// right" });
  return { db, teacher, student, assignmentId };
}

onOneDatabase("a course that changes", (databases) => {
  it("leaves an assignment its stages until the instructor adopts the new ones", async () => {
    const { teacher, assignmentId } = await halfway(await databases.fresh());
    await publish([teacher], courseOf([longer]));
    expect(await kindsIn(teacher)).toEqual(["lab", "tests"]);
    await expect(
      actions["adopt-lab"](teacher, { assignmentId, askFirst: true }),
    ).rejects.toMatchObject({
      details: { changes: [{ before: "15/30", after: "10/30" }] },
    });
    expect(await scoresIn(teacher)).toEqual(["started 15"]);
    const { id: classId } = await actions.copy(teacher, { name: "Next" });
    expect(await kindsIn({ ...teacher, classId })).toEqual([]);
    await actions["adopt-lab"](teacher, { assignmentId });
    expect([await scoresIn(teacher), await kindsIn(teacher)]).toEqual([["started 10"], ["tests"]]);
  });

  it("stops warning about stages that the instructor keeps, until the lab changes again", async () => {
    const { teacher, assignmentId } = await halfway(await databases.fresh());
    await publish([teacher], courseOf([longer]));
    await actions["keep-stages"](teacher, { assignmentId });
    await publish([teacher], courseOf([{ ...longer, version: "other tests" }]));
    expect([await scoresIn(teacher), await kindsIn(teacher)]).toEqual([["started 15"], ["tests"]]);
    await publish([teacher], courseOf([labWith(["one", "two", "three", "four"])]));
    expect(await kindsIn(teacher)).toEqual(["lab", "tests"]);
  });

  it("completes an all-or-nothing assignment with one attempt that passes its own stages", async () => {
    const { db, teacher, student } = await halfway(await databases.fresh(), {
      partialCredit: false,
    });
    await publish([teacher], courseOf([longer]));
    for (const [failing, score] of [
      [["one", "three"], "started -"],
      [["three"], "done 30"],
    ] as const) {
      await submit(db, student.viewer, longer, { files: { "queue.ts": score } });
      await gradeStages(teacher, () => failing);
      expect(await scoresIn(teacher)).toEqual([score]);
    }
  });

  it("gives an earlier release's assignment no pass for a stage that was removed before the upgrade", async () => {
    const { db, teacher } = await halfway(await databases.fresh(), { partialCredit: false });
    await db.assignment.updateMany({ data: { given: null } });
    await publish([teacher], courseOf([labWith(["one"])]));
    expect(await scoresIn(teacher)).toEqual(["started -"]);
  });

  it.each([
    ["that stored it", {}],
    ["before 1.1, which stored none", { given: null }],
  ])("keeps the name of a renamed lesson's column, from a release %s", async (_release, data) => {
    const courseWith = (en: string, zh: string) =>
      createCatalog([{ id: "helm", title: { en, zh }, labs: [] }]);
    const { db, teacher } = await halfway(await databases.fresh(), {});
    const before = courseWith("Packages for clusters", "集群的软件包：Helm");
    await actions.assign({ ...teacher, catalog: before }, { item: "lesson:helm" });
    await db.assignment.updateMany({ where: { item: "lesson:helm" }, data });

    const catalog = courseWith("A later title", "后来的标题");
    await publish([teacher], { ...courseOf([]), catalog });

    const { assignments } = await getGradebook(teacher);
    expect(assignments.find(({ item }) => item === "lesson:helm")).toMatchObject({
      title: { en: "A later title" },
      columnTitle: { en: "Packages for clusters", zh: "集群的软件包：Helm" },
    });
  });

  it("gives no built-in lesson's name to the column of another course's lesson", async () => {
    const title = { en: "Steering a ship", zh: "掌舵" };
    const catalog = createCatalog([{ id: "helm", title, isOwn: true, labs: [] }]);
    const { db, teacher } = await halfway(await databases.fresh(), {});
    await actions.assign({ ...teacher, catalog }, { item: "lesson:helm" });
    await db.assignment.updateMany({ data: { given: null } });

    await publish([teacher], { ...courseOf([]), catalog });

    const { assignments } = await getGradebook(teacher);
    expect(assignments.find(({ item }) => item === "lesson:helm")?.columnTitle).toEqual(title);
  });

  it("converts stored drafts at the first start only", async () => {
    const { db, teacher, student } = await halfway(await databases.fresh());
    const course = courseOf([{ ...lab, translated: { zh: {} } }]);
    await publish([teacher], course);
    await saveDraft(db, student.viewer, { lab: lab.id, files: lab.starter, base: 0, device: "a" });
    await db.draft.updateMany({ data: { starter: null } });

    await publish([teacher], course);

    expect(await db.draft.count({ where: { starter: null } })).toBe(1);
  });

  it("keeps the scores of removed work, and gives no zero for work that was gone when it was due", async () => {
    const { teacher } = await halfway(await databases.fresh(), { due: "2020-03-01T23:59" });
    await actions.assign(teacher, { item: "mission:outage", due: inMinutes(30) });
    await examOf(teacher);
    await publish([teacher], courseOf([], ["outage", "storm", "drift"]));
    vi.advanceTimersByTime(dayMs);
    expect(await scoresIn(teacher)).toEqual(["unavailable 15", "unavailable -", "unavailable -"]);
    const book = await getGradebook(teacher);
    expect([book.assignments[0]?.title, listOverdueStudents(book)]).toEqual([lab.title, []]);
    await publish([teacher], courseOf([lab]));
    expect(await scoresIn(teacher)).toEqual(["overdue 15", "open -", "unavailable -"]);
  });

  it("counts a missed exam again once the task that lost its pool is dropped", async () => {
    const { teacher } = await halfway(await databases.fresh());
    const { examId, taskIds } = await examOf(teacher);
    await publish([teacher], courseOf([lab], ["storm", "drift"]));
    await actions["drop-task"](teacher, { examId, taskId: taskIds[1], dropped: true });
    vi.advanceTimersByTime(dayMs);
    expect(await scoresIn(teacher)).toEqual(["overdue 0", "started 15"]);
  });

  it("reports a lost pool only while somebody can still sit the exam", async () => {
    const { teacher, student } = await halfway(await databases.fresh());
    const { assignmentId } = await examOf(teacher);
    vi.advanceTimersByTime(dayMs);
    await publish([teacher], courseOf([lab], ["storm", "drift"]));
    expect(await kindsIn(teacher)).toEqual([]);
    await actions["make-up"](teacher, { ...student, assignmentId, opens: inMinutes(10) });
    expect(await kindsIn(teacher)).toEqual(["pool"]);
  });

  it("treats homework as removed once its mission is for exams only", async () => {
    const { teacher } = await halfway(await databases.fresh());
    await actions.assign(teacher, { item: "mission:outage", due: inMinutes(30) });
    const missions = [{ ...mission, examOnly: true }];
    const catalog = createCatalog([{ id: "intro", title: lab.title, labs: [lab], missions }]);
    expect(await listAffected({ ...teacher, catalog })).toMatchObject([
      { lines: [expect.stringContaining("no longer in the course")] },
    ]);
    await publish([teacher], { catalog, examContent });
    vi.advanceTimersByTime(dayMs);
    expect(await scoresIn(teacher)).toEqual(["unavailable -", "started 15"]);
  });

  it("lets an earlier release's draft notice the changes after the upgrade", async () => {
    const { db, teacher, student } = await halfway(await databases.fresh());
    const starter = { "a.ts": "// Write a", "b.ts": "// Write b", "given.ts": "// Given" };
    const zh = { ...starter, "a.ts": "// 实现 a", "b.ts": "// 实现 b" };
    const files = { ...zh, "a.ts": "// 实现 a\nmine", "lost.ts": "also mine" };
    await saveDraft(db, student.viewer, { lab: lab.id, files, base: 0, device: "a" });
    await db.upkeep.deleteMany();
    const paths = [{ path: "a.ts" }, { path: "b.ts" }, { path: "given.ts", readonly: true }];
    await publish([teacher], courseOf([{ ...lab, files: paths, starter, translated: { zh } }]));

    const draft = (await getDraft(db, student.viewer, lab.id))!;
    const next = { "a.ts": "// 新 a\nlet a;", "b.ts": "// 新 b\nlet b;" };
    expect([draft.files, starterChanges(draft, next, new Set(), {})]).toEqual([
      files,
      { earlier: { "a.ts": "// 实现 a" }, removed: { "lost.ts": "also mine" } },
    ]);
  });

  it("lists whom a new version affects, until it is published", async () => {
    const { db, teacher, student } = await halfway(await databases.fresh());
    await examOf(teacher);
    await actions.assign(teacher, { item: "mission:outage" });
    await save(student, runOf((await startMission(student, mission)).seed, ["look"]));
    await saveDraft(db, student.viewer, {
      lab: lab.id,
      files: { "queue.ts": "1" },
      base: 0,
      device: "a",
    });
    expect([await listAffected(teacher), await kindsIn(teacher)]).toEqual([[], []]);
    const next = {
      ...courseOf([{ ...longer, files: [{ path: "work.ts" }] }], ["storm", "drift"]),
      examContent: {
        ...examContent,
        mission: async (id: string) =>
          ["outage", "leak"].includes(id) ? { ...mission, id, version: "v2" } : undefined,
      },
    };
    const lines = (await listAffected({ ...teacher, ...next })).flatMap((each) => each.lines);
    expect(lines).toEqual(
      [
        /^Midterm: .* storm, drift\. Students cannot start/,
        /^Queue: New stages: three\..* no longer has queue\.ts/,
        /^outage: .* 1 student has an unfinished attempt/,
        /^Queue: The tests .* 1 submission/,
        /^queue \(1 account\): queue\.ts is no longer/,
      ].map((line) => expect.stringMatching(line)),
    );
    await publish([teacher], next);
    expect(await listAffected(teacher)).toEqual([]);
    expect(await kindsIn(teacher)).toEqual(["pool", "lab", "mission", "tests"]);
    await refused(listCourseProblems(student), "forbidden");
  });

  it("re-grades every attempt, and counts the best at its own time", async () => {
    const terms = { due: "2020-01-31T23:59", latePenalty: 10 };
    const { teacher, student, assignmentId } = await halfway(await databases.fresh(), terms);
    await attempt(student, "2020-02-05", { "two.a": "" });
    await publish([teacher], courseOf([corrected]));
    await actions.regrade(teacher, { assignmentId });
    await gradeStages(teacher, ({ files }) => (files["queue.ts"] === "// right" ? [] : ["two"]));
    expect([await scoresIn(teacher), await kindsIn(teacher)]).toEqual([["late 27"], []]);
  });

  it("counts a re-grade in another class only once that class or the student asks for it", async () => {
    const { db, teacher, student, assignmentId } = await halfway(await databases.fresh());
    const other = await newClass(db);
    await enroll(other, student.viewer);
    const { id } = await actions.assign(other, { ...homework, due: "2020-03-01T23:59" });
    await publish([teacher, other], courseOf([corrected]));
    await actions.regrade(teacher, { assignmentId });
    await gradeStages(teacher, () => []);
    expect([await scoresIn(teacher), await scoresIn(other)]).toEqual([["done 30"], ["overdue 15"]]);
    await submit(db, student.viewer, corrected, { files: { "queue.ts": "// right" } });
    expect(await scoresIn(other)).toEqual(["late 30"]);
    await actions.regrade(other, { assignmentId: id });
    expect(await scoresIn(other)).toEqual(["done 30"]);
  });

  it.each(["this", "an earlier"])("keeps the results that %s release archived", async (release) => {
    const { db, teacher } = await halfway(await databases.fresh());
    if (release === "this") await actions.archive(teacher, { archived: true });
    else {
      await db.assignment.updateMany({ data: { given: null } });
      await db.class.updateMany({ data: { archivedAt: new Date(), hasFormerRules: true } });
      await db.upkeep.deleteMany();
      await publish([teacher], courseOf([lab]));
    }
    await publish([teacher], courseOf([longer]));
    // This stands for a release that computes scores differently.
    await db.assignment.updateMany({ data: { points: 60 } });
    const stored = release === "this" ? "overdue 15" : "started 15";
    expect([await scoresIn(teacher), await kindsIn(teacher)]).toEqual([[stored], []]);
    await refused(
      actions.archive(teacher, { archived: false, askFirst: true }),
      "scores-would-change",
    );
    await actions.archive(teacher, { archived: false });
    expect(await scoresIn(teacher)).toEqual(["started 30"]);
  });
});
