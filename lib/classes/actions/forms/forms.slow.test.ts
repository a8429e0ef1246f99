import { describe, expect, it } from "vitest";
import type { Problem } from "@/lib/i18n/problem";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { type ActionName, actions } from "..";
import { savePlatform, toPlatformFields } from "../../lti/platforms";
import type { Scope } from "../../model/access";
import { listAssignments } from "../../model/assignments";
import type { Conflict, Edit, Fields } from "../../model/edits";
import { enroll, hireAssistant, newClass } from "../../testing";
import { examOf, inMinutes, sit } from "../../testing/exams";
import { assignmentForm, toAssignmentFields } from "./assignment";
import { columnForm } from "./column";
import type { EditForm } from "./edit-form";
import { examForm } from "./exam";
import { memberForm } from "./member";
import { repairForm } from "./repair";
import { settingsForm } from "./settings";
import { extraTimeForm, makeUpForm, taskScoreForm } from "./sitting";
import { createAdjustmentForm, extensionForm } from "./student-work";
import { weightsForm } from "./weights";

type Teacher = Awaited<ReturnType<typeof newClass>>;
type AnyForm = Pick<EditForm<never>, "load">;

/** A form as a page has it: the request that it sends unedited, and the values that it shows. */
async function openForm(scope: Scope, name: ActionName, form: AnyForm, request: object) {
  const load = () => form.load(scope, request as never);
  const shown = await load();
  return {
    request,
    shown,
    load,
    save: (changes: object, edit: Partial<Edit> = {}, by = scope) =>
      actions[name](by, { ...request, ...changes, edit: { shown, base: shown, ...edit } }),
    runScript: (changes: object) => actions[name](scope, { ...request, ...changes }),
  };
}

async function expectConflict(saving: Promise<unknown>): Promise<Conflict> {
  await expect(saving).rejects.toMatchObject({ code: "edit-conflict", status: 409 });
  const problem = (await saving.catch((error: unknown) => error)) as Problem;
  return problem.details["conflict"] as Conflict;
}

const listTheirs = ({ theirs }: Conflict) => theirs.map(({ en }) => en);
const dueOn = (a: number, b: number) => ({
  bySection: [
    { section: "A", due: `2099-01-${a}T12:00` },
    { section: "B", due: `2099-01-${b}T12:00` },
  ],
});
const opensOn = (a: number, b: number) => ({
  times: dueOn(a, b).bySection.map(({ section, due }) => ({ section, opens: due })),
});
const weigh = (labs: number, items: string[] = [], name = "Rest") => ({
  categories: [
    { name: "Labs", weight: labs, kinds: ["lab"] },
    { id: "Rest", name, weight: 100 - labs, kinds: ["exam"], items },
  ],
});
const rubricOf = (points: number) => ({ rubric: [{ name: "Design", points }] });

async function openAssignment(teacher: Teacher) {
  const request = { points: 10, ...dueOn(11, 12) };
  const { id } = await actions.assign(teacher, { item: "lab:queue", ...request });
  return openForm(teacher, "update-assignment", assignmentForm, { assignmentId: id, ...request });
}

async function openExam(teacher: Teacher, times: object = opensOn(11, 12)) {
  const tasks = [{ kind: "question", count: 2, points: 2, pool: ["remainder", "modulo"] }];
  const { examId, settings } = await examOf(teacher, { tasks, ...times });
  return openForm(teacher, "save-exam", examForm, { examId, ...settings });
}

async function openWeights(teacher: Teacher) {
  await actions.assign(teacher, { item: "lab:queue" });
  await actions["set-categories"](teacher, weigh(30));
  return openForm(teacher, "set-categories", weightsForm, weigh(30));
}

async function openWork(teacher: Teacher, name: ActionName, form: AnyForm) {
  const { memberId } = await enroll(teacher);
  const { id } = await actions.assign(teacher, { item: "lab:queue", due: "2099-01-11T12:00" });
  return openForm(teacher, name, form, { assignmentId: id, memberId, reason: "Ill" });
}

async function openSitting(teacher: Teacher, name: ActionName, form: AnyForm) {
  const student = await enroll(teacher);
  const { examId, assignmentId, taskIds } = await examOf(teacher);
  await sit(student, examId);
  const task = { taskId: taskIds[2], source: "remainder" };
  const key = name === "correct-entry" ? { examId } : { assignmentId, memberId: student.memberId };
  return openForm(teacher, name, form, { ...key, ...task });
}

interface Case {
  open(teacher: Teacher): ReturnType<typeof openForm>;
  /** Two edits of the same thing, and the line that shows the first. */
  theirs: object;
  mine: object;
  line: string;
  /** An edit of something else in the same form, and the field that it sets. */
  other?: [changes: object, fields: Fields];
}

const cases: Record<string, Case> = {
  settings: {
    open: (teacher) =>
      openForm(teacher, "update", settingsForm, {
        name: "云原生",
        timeZone: "Asia/Shanghai",
        admission: "anyone",
      }),
    theirs: { timeZone: "UTC" },
    mine: { timeZone: "Europe/Rome" },
    line: "Time zone: UTC",
    other: [{ admission: "closed" }, { admission: "closed" }],
  },
  member: {
    async open(teacher) {
      const ada = { name: "Ada", section: "A" };
      const { id } = await actions.invite(teacher, { ...ada, role: "student" });
      return openForm(teacher, "update-member", memberForm, { memberId: id, ...ada });
    },
    theirs: { section: "B" },
    mine: { section: "C" },
    line: "Section: B",
    other: [{ name: "Ada L." }, { name: "Ada L." }],
  },
  assignment: {
    open: openAssignment,
    theirs: dueOn(11, 19),
    mine: dueOn(11, 20),
    line: "Due · B: 2099-01-19 12:00",
    other: [
      { ...dueOn(13, 12), points: 20 },
      { "due A": "2099-01-13T12:00", "points A": "20", "points B": "20" },
    ],
  },
  column: {
    async open(teacher) {
      const column = { name: "Oral", ...rubricOf(5) };
      const { id } = await actions["add-column"](teacher, column);
      return openForm(teacher, "update-column", columnForm, { assignmentId: id, ...column });
    },
    theirs: rubricOf(6),
    mine: rubricOf(7),
    line: "Design (6)",
    other: [{ name: "Viva" }, { name: "Viva" }],
  },
  weights: {
    open: openWeights,
    theirs: weigh(40),
    mine: weigh(50),
    line: "Labs 40%",
    other: [weigh(30, ["lab:queue"]), { "item lab:queue": "Rest" }],
  },
  exam: {
    open: openExam,
    theirs: opensOn(11, 19),
    mine: opensOn(11, 20),
    line: "Opens · B: 2099-01-19 12:00",
    other: [
      { ...opensOn(13, 12), title: "Final" },
      { title: "Final", "times A": "2099-01-13T12:00/" },
    ],
  },
  extension: {
    open: (teacher) => openWork(teacher, "extend", extensionForm),
    theirs: { due: "2099-01-19T12:00" },
    mine: { due: "2099-01-13T12:00" },
    line: "Due: 2099-01-19 12:00",
  },
  override: {
    open: (teacher) => openWork(teacher, "override", createAdjustmentForm()),
    theirs: { score: 7 },
    mine: { score: 8 },
    line: "Score: 7",
  },
  "extra time": {
    open: (teacher) => openSitting(teacher, "extra-time", extraTimeForm),
    theirs: { minutes: 30 },
    mine: { minutes: 10 },
    line: ": 30",
  },
  "make-up": {
    open: (teacher) => openSitting(teacher, "make-up", makeUpForm),
    theirs: { opens: "2099-01-19T12:00" },
    mine: { opens: inMinutes(600) },
    line: ": 2099-01-19 12:00",
  },
  "task's score": {
    open: (teacher) => openSitting(teacher, "task-score", taskScoreForm),
    theirs: { score: "2.5" },
    mine: { score: "4" },
    line: "Score: 2.5",
  },
  repair: {
    open: (teacher) => openSitting(teacher, "correct-entry", repairForm),
    theirs: { correction: "full-credit" },
    mine: { correction: "none" },
    line: "Correction: full credit for all",
  },
};

onEachDatabase("the forms of a class", (databases) => {
  const start = async () => newClass(await databases.fresh());

  describe.each(Object.entries(cases))("an older form of the %s", (_name, each) => {
    const { theirs, mine, line, other } = each;

    it("asks before it replaces a newer edit, and follows the answer", async () => {
      const teacher = await start();
      const form = await each.open(teacher);
      await form.save(theirs);
      const afterTheirs = await form.load();
      const entries = await teacher.db.classChange.count();

      const conflict = await expectConflict(form.save(mine));
      expect(listTheirs(conflict)).toEqual([expect.stringContaining(line)]);
      await form.save(mine, { decision: { conflictId: conflict.id, keep: "theirs" } });
      expect(await form.load()).toEqual(afterTheirs);
      expect(await teacher.db.classChange.count()).toBe(entries);

      await form.save(mine, { decision: { conflictId: conflict.id, keep: "mine" } });
      const afterMine = await form.load();
      expect(afterMine).not.toEqual(afterTheirs);

      // A script says nothing about what it has seen, and replaces every value.
      await form.runScript(theirs);
      expect(await form.load()).toEqual(afterTheirs);
    });

    if (!other) return;
    it("changes only what was edited", async () => {
      const form = await each.open(await start());
      await form.save(theirs);
      const afterTheirs = await form.load();
      await form.save(other[0]);
      expect(await form.load()).toEqual({ ...afterTheirs, ...other[1] });
    });
  });

  it("accepts one of several simultaneous edits of a field, and all edits of others", async () => {
    const form = await openAssignment(await start());
    const edits = [...[21, 22, 23, 24].map((points) => ({ points })), dueOn(13, 12), dueOn(11, 19)];
    const results = await Promise.allSettled(edits.map((changes) => form.save(changes)));

    const refusals = results.flatMap((each) => (each.status === "rejected" ? each.reason : []));
    expect(refusals).toMatchObject(Array(3).fill({ code: "edit-conflict" }));
    const winner = results.findIndex(({ status }) => status === "fulfilled");
    expect(await form.load()).toMatchObject({
      "points A": String(21 + winner),
      "due A": "2099-01-13T12:00",
      "due B": "2099-01-19T12:00",
    });
  });

  it("asks again if the value has changed once more, but not about the same value", async () => {
    const form = await openAssignment(await start());
    await form.runScript(dueOn(11, 19));
    const { id } = await expectConflict(form.save(dueOn(11, 20)));
    await form.runScript(dueOn(11, 21));

    await expectConflict(form.save(dueOn(11, 20), { decision: { conflictId: id, keep: "mine" } }));
    await form.save({ ...dueOn(11, 21), points: 12 });
    expect(await form.load()).toMatchObject({ "due B": "2099-01-21T12:00", "points B": "12" });
  });

  it("keeps one section's newer points, and the terms that the dialog lacks", async () => {
    const teacher = await start();
    const form = await openAssignment(teacher);
    await form.runScript({ points: 15, bySection: dueOn(11, 12).bySection.slice(1) });
    await form.save(dueOn(13, 14));
    expect(await form.load()).toMatchObject({ "points A": "10", "points B": "15" });

    const mission = { opens: "2099-02-01T12:00", timeLimit: 30, points: 5 };
    const { id } = await actions.assign(teacher, { item: "mission:outage", ...mission });
    const assignments = (await listAssignments(teacher)).filter((each) => each.id === id);
    const shown = toAssignmentFields(assignments, "Asia/Shanghai");
    const request = { assignmentId: id, ...mission };
    const exam = await openForm(teacher, "update-assignment", assignmentForm, request);
    await exam.runScript({ opens: "2099-02-08T12:00" });
    await exam.save({ points: 6 }, { shown, base: shown });
    expect(await exam.load()).toMatchObject({ "due ": "2099-02-08T12:30", "points ": "6" });
  });

  it("treats an exam's times as one value once somebody has split them by section", async () => {
    const form = await openExam(await start(), { times: [{ opens: "2099-01-11T12:00" }] });
    await form.runScript({ times: [{ opens: "2099-01-19T12:00" }] });

    const conflict = await expectConflict(form.save(opensOn(11, 12)));
    expect(listTheirs(conflict)).toEqual(["Opens: 2099-01-19 12:00"]);
    await form.save(opensOn(11, 12), { decision: { conflictId: conflict.id, keep: "mine" } });
    expect(await form.load()).toMatchObject({ times: '["A","B"]' });
  });

  it("merges new names and weights with somebody else's move of work", async () => {
    const form = await openWeights(await start());
    await form.save(weigh(20, [], "Tests"));
    await form.save(weigh(30, ["lab:queue"]));
    expect(await form.load()).toMatchObject({
      weights: '[["Labs",20],["Rest",80]]',
      "name Rest": "Tests",
      "item lab:queue": "Rest",
    });
  });

  it("refuses an edit of a category that somebody has removed, whatever the answer", async () => {
    const form = await openWeights(await start());
    await form.save({ categories: [{ name: "Labs", weight: 100, kinds: ["lab"] }] });
    const afterTheirs = await form.load();
    const refusal = { code: "weights-not-merged" };
    await expect(form.save(weigh(30, ["lab:queue"]))).rejects.toMatchObject(refusal);

    const { id } = await expectConflict(form.save(weigh(40)));
    const saving = form.save(weigh(40), { decision: { conflictId: id, keep: "mine" } });
    await expect(saving).rejects.toMatchObject(refusal);
    expect(await form.load()).toEqual(afterTheirs);
  });

  it("takes a save whose answer was lost for the user's own", async () => {
    const form = await openAssignment(await start());
    const lost = { ...form.request, points: 20 };
    await form.save({ points: 20 });
    await form.save({ points: 10 }, { unanswered: [lost] });
    expect(await form.load()).toMatchObject({ "points A": "10" });

    await form.runScript({ points: 25 });
    await expectConflict(form.save({ points: 30 }, { unanswered: [lost] }));
  });

  it("saves only the dates of a section that is no longer chosen, or says that it is gone", async () => {
    const teacher = await start();
    const form = await openAssignment(teacher);
    const [a, b] = dueOn(13, 14).bySection;
    const edit = { points: 20, bySection: [{ ...a, onlyDates: true }, b] };
    await form.save(edit);
    expect(await form.load()).toMatchObject({
      "due A": a!.due,
      "points A": "10",
      "points B": "20",
    });

    await teacher.db.assignment.deleteMany({ where: { section: "B" } });
    await expect(form.save(edit)).rejects.toMatchObject({ code: "section-unassigned" });
  });

  it("compares a restored draft with the values from which it was begun", async () => {
    const form = await openExam(await start());
    await form.runScript({ title: "Theirs", ...opensOn(11, 19) });
    const shown = await form.load();
    const restored = { ...opensOn(11, 19), title: "Mine" };

    const conflict = await expectConflict(form.save(restored, { shown }));
    expect(listTheirs(conflict)).toEqual([expect.stringContaining(": Theirs")]);
    // An old value that is typed over the newer one is an edit too.
    await expectConflict(form.save({ title: "Theirs" }, { shown }));
  });

  it("shows no stored value to somebody who may not edit it", async () => {
    const teacher = await start();
    const form = await openExam(teacher);
    const saving = form.save({ title: "Mine" }, { base: {} }, await hireAssistant(teacher));
    await expect(saving).rejects.toMatchObject({ code: "forbidden" });
  });

  it("applies the rule to an LMS's registration", async () => {
    const db = await databases.fresh();
    const admin = await person(db, "admin");
    const url = "https://lms.example/";
    const urls = { authUrl: url, tokenUrl: url, jwksUrl: url };
    const platform = { name: "LMS", issuer: url, clientId: "1", deployments: "1", ...urls };
    const shown = toPlatformFields(await savePlatform(db, admin, platform));
    const save = (changes: object) =>
      savePlatform(db, admin, { ...platform, ...changes, edit: { shown, base: shown } });

    await Promise.all([save({ deployments: "1 2" }), save({ name: "Canvas" })]);
    expect(await db.ltiPlatform.findMany()).toMatchObject([{ name: "Canvas", deployments: "1 2" }]);
    await expectConflict(save({ deployments: "1 3" }));
  });
});
