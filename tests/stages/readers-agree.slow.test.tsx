/** A seeded walk through all ways to finish stages. After each step, every reader must agree with a plain model. */
import "fake-indexeddb/auto";
import * as fc from "fast-check";
import { IDBFactory } from "fake-indexeddb";
import { renderToStaticMarkup } from "react-dom/server";
import { afterEach, expect, it, vi } from "vitest";
import { listGoalSources } from "@/app/[locale]/_progress/lab-goals";
import {
  nextOnTrack,
  type NextStep,
  nextStep,
  type StudyPlan,
} from "@/app/[locale]/_progress/next-step";
import { listAssignedGoals } from "@/lib/classes/reports/assigned-goals";
import { actions } from "@/lib/classes/actions";
import { listMemberships } from "@/lib/classes/members/classes";
import { listOpenWork, loadDueCode } from "@/lib/classes/reports/open-work";
import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { enroll, newClass, reportWith } from "@/lib/classes/testing";
import { courseOf, labWith, publish } from "@/lib/classes/testing/course";
import { type Classwork, isUnsubmitted } from "@/lib/contract/classwork";
import { evidenceOf, wholeLab } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import {
  findCurrentGoal,
  findGoalToSubmit,
  type Goals,
  listAskedStages,
  listCompleteGoals,
  listGoals,
} from "@/lib/contract/goal";
import { computeGradeStatus, judgeGoal } from "@/lib/contract/goal-verdict";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { isStepDone } from "@/lib/contract/track";
import type { Database } from "@/lib/db";
import * as words from "@/lib/i18n/messages/next-step";
import {
  getProgress,
  getSubmission,
  mergeProgress,
  mergeSchema,
  saveDraft,
  submit,
} from "@/lib/progress";
import { loadAccountCode } from "@/lib/progress/account-code";
import { claimSubmission } from "@/lib/progress/claim";
import { labRuns } from "@/lib/progress/client/runs";
import { recordGrade } from "@/lib/progress/record";
import { Overview } from "@/lib/ui/progress/overview";
import { listUnsubmittedInEditor } from "@/lib/ui/workspace/editor-code";
import { listWrittenStages } from "@/lib/ui/workspace/editor-stages";
import { onSqlite } from "../helpers/databases";
import { walkRuns } from "../helpers/walk-seeds";
import { type Code, Model, textOf } from "./model";

const databases = onSqlite();
afterEach(() => vi.unstubAllGlobals());

const firstStages = ["a", "b", "c"];
const onTrack = ["a", "c"];
/** The lab is split into parts, which are due or closed. The whole lab may be due before or after them. */
const terms = fc.constantFrom<Terms>(
  { item: "stage:queue:a", stages: ["a"], due: "2020-01-01T23:59" },
  { item: "stage:queue:a", stages: ["a"], due: "2040-01-15T23:59" },
  { item: "lab:queue:a,b", stages: ["a", "b"], due: "2020-02-01T23:59" },
  { item: "lab:queue:b,c", stages: ["b", "c"], due: "2040-02-01T23:59" },
  { item: "lab:queue", due: "2040-01-01T23:59" },
  { item: "lab:queue", due: "2040-03-01T23:59" },
);
type Terms = { item: string; stages?: readonly string[]; due: string };
const slowUrl = fc.constantFrom("/api/progress", "/api/classes/next");

const device = fc.constantFrom(0, 1);
const passing = fc.oneof(
  fc.subarray([...firstStages, "new"]),
  fc.constant([...firstStages, "new"]),
);
const code = fc.record({ passing, hiddenFailure: fc.constantFrom(undefined, "a", "c") });
/** Without new code, a step takes the draft as it is. */
const edit = fc.option(code, { nil: undefined, freq: 2 });
const assign = fc.record({ kind: fc.constant("assign"), terms });
const step = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({ kind: fc.constant("run"), device, code: edit, isOffline: fc.boolean() }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant("submit"), code: edit, isSlow: fc.boolean() }),
  },
  fc.record({ kind: fc.constant("edit"), code }),
  assign,
  // A reset runs the starter, or submits it.
  fc.record({ kind: fc.constantFrom("run", "submit"), device, code: fc.constant({ passing: [] }) }),
  fc.record({
    kind: fc.constantFrom("grade", "add a stage", "clear the browser", "upgrade"),
    device,
  }),
);
type Step = {
  kind: string;
  device?: number;
  code?: Code | undefined;
  isOffline?: boolean;
  isSlow?: boolean;
  terms?: Terms;
};

/** Each stage has a visible test and a hidden one. */
function createLab(stages: readonly string[]) {
  const lab = labWith(stages);
  const hidden = lab.tests.map((test) => ({ ...test, id: `${test.group}.hidden`, hidden: true }));
  return { ...lab, tests: [...lab.tests, ...hidden] };
}

const newBrowser = () => ({ indexedDB: new IDBFactory(), stored: new Map<string, string>() });

async function createWorld(db: Database) {
  const teacher = await newClass(db);
  const student = await enroll(teacher);
  const { viewer } = student;
  const browsers = [newBrowser(), newBrowser()];
  const model = new Model();
  let lab = createLab(firstStages);
  const assignedItems = new Set<string>();
  /** The code of the submission that waits for its grade. */
  let waiting: Code | undefined;
  let revision = 0;
  let lastSubmission: string | undefined;
  let submissions = 0;
  await publish([teacher, student], courseOf([lab]));

  /** Opens a page, which shares only the browser's storage with earlier ones. */
  async function loadPage(index: number, network: (url: string) => Promise<unknown>) {
    const { indexedDB, stored } = browsers[index]!;
    vi.stubGlobal("indexedDB", indexedDB);
    vi.stubGlobal("window", new EventTarget());
    vi.stubGlobal("document", { cookie: `reader=session.${viewer.id}` });
    vi.stubGlobal("localStorage", {
      length: 0,
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: stored.set.bind(stored),
    });
    vi.stubGlobal(
      "fetch",
      async (url: string, { method, body }: { method: string; body: string }) => {
        await network(url);
        if (url === "/api/classes/next") {
          const work = await listOpenWork(student, await listMemberships(db, viewer));
          const labs = await loadDueCode(student, viewer, work);
          return Response.json({ classwork: { work, labs, locked: [] } });
        }
        if (method === "GET") return Response.json({ viewer, ...(await getProgress(db, viewer)) });
        return Response.json(await mergeProgress(db, viewer, mergeSchema.parse(JSON.parse(body))));
      },
    );
    vi.resetModules();
    const reader = await import("@/lib/progress/client/reader");
    reader.noteReader({ askedAt: 0 });
    return reader;
  }

  async function openPage(index: number, isOffline = false) {
    const reader = await loadPage(index, async () => {
      if (isOffline) throw new TypeError("offline");
    });
    const records = await reader.readerProgress();
    await records.push();
    return { reader, records };
  }

  function createReport({ passing, hiddenFailure }: Code, isOnServer: boolean) {
    const tests = lab.tests.filter(({ hidden }) => isOnServer || !hidden);
    const failed = tests.filter(
      ({ group, hidden }) => !passing.includes(group) || (hidden && group === hiddenFailure),
    );
    const values = Object.fromEntries(failed.map(({ id }) => [id, ""]));
    return reportWith(values, { lab: lab.id, labVersion: lab.version, seed: 1 }, tests);
  }

  async function gradeWaiting(): Promise<void> {
    const code = waiting;
    if (!code) return;

    waiting = undefined;
    const job = (await claimSubmission(db, "walk/1/a/0", 60_000))!;
    lastSubmission = job.submissionId;
    await recordGrade(db, student.gradeKey, job, createReport(code, true));

    const ids = lab.groups.map(({ id }) => id);
    const passes = ids.filter((id) => code.passing.includes(id) && id !== code.hiddenFailure);
    const isPass = passes.length === ids.length;
    model.grades.push(isPass ? [...passes, wholeLab] : passes);
    model.hasVerifiedLab ||= isPass;
    model.hasLabPass ||= isPass;
  }

  const readDraft = () => ({ "queue.ts": textOf(model.draft) });

  async function run(index: number, isOffline: boolean | undefined): Promise<void> {
    const ids = lab.groups.map(({ id }) => id);
    const passes = ids.filter((id) => model.draft.passing.includes(id));
    const { records } = await openPage(index, isOffline);
    const report = createReport(model.draft, false);
    await labRuns({ progress: records, lab: lab.id, labVersion: lab.version }).keep(
      { report, files: readDraft(), before: ids.filter(model.isDone) },
      readEvidence(report, { source: "browser", at: Date.now() }),
    );
    await records.push();
    // A later page sends what this one could not.
    if (isOffline) await openPage(index);

    for (const id of passes) model.inBrowser.add(id);
    model.hasLabPass ||= passes.length === ids.length;
    model.lastRuns[index] = { code: model.draft, done: ids.filter(model.isDone) };
  }

  async function take({ kind, device: index = 0, code, isOffline, isSlow, terms }: Step) {
    const ids = lab.groups.map(({ id }) => id);
    if (code) {
      model.draft = code;
      const save = { lab: lab.id, files: readDraft(), base: revision, device: "walk" };
      const saved = await saveDraft(db, viewer, save);
      if (saved.result === "saved") revision = saved.revision;
    }

    if (kind === "run") {
      await run(index, isOffline);
    } else if (kind === "submit") {
      await gradeWaiting();
      // The comment makes it a new submission, even if its code is that of an earlier one.
      const text = textOf(model.draft);
      await submit(db, viewer, lab, { files: { "queue.ts": `${text}\n// ${++submissions}` } });
      model.submitted.add(text);
      waiting = model.draft;
      if (!isSlow) await gradeWaiting();
    } else if (kind === "grade") {
      await gradeWaiting();
    } else if (terms && !assignedItems.has(terms.item)) {
      const { item, stages = ids, due } = terms;
      const hasPartialCredit = item.startsWith("lab:queue:");
      const { id } = await actions.assign(teacher, {
        item,
        due,
        points: 10,
        latePenalty: 100,
        partialCredit: hasPartialCredit,
      });
      assignedItems.add(item);
      model.assign({ id, stages, hasPartialCredit, due, isClosed: due < "2021" });
    } else if (kind === "add a stage") {
      await gradeWaiting();
      const { version } = lab;
      lab = createLab([...firstStages, "new"]);
      if (lab.version !== version) {
        model.lastRuns = [];
        model.submitted.clear();
      }
      await publish([teacher, student], courseOf([lab]));
    } else if (kind === "clear the browser") {
      browsers[index] = newBrowser();
      model.lastRuns[index] = undefined;
    } else if (kind === "upgrade") {
      // An earlier release stored grades without their evidence.
      await db.gradeEvidence.deleteMany();
    }
  }

  /** While one request is held back, a page suggests nothing. Then it suggests the most urgent work. */
  async function expectNextStep(plan: StudyPlan, index: number, slow: string) {
    const asked = Promise.withResolvers<void>();
    const released = Promise.withResolvers<void>();
    const reader = await loadPage(index, async (url) => {
      if (url !== slow) return;
      asked.resolve();
      await released.promise;
    });
    const { currentClasswork, watchClasswork } = await import("@/lib/progress/client/classwork");
    const suggest = () =>
      nextStep(plan, { ...reader.currentReader(), track: "short", classwork: currentClasswork() });

    const first = Promise.withResolvers<NextStep | undefined>();
    const stopWatching = watchClasswork(() => {
      if (currentClasswork() !== "pending") first.resolve(suggest());
    });
    await asked.promise;
    expect(suggest()).toBeUndefined();
    released.resolve();
    const next = await first.promise;
    const classwork = currentClasswork() as Classwork;
    stopWatching();

    const [urgent] = model.listDue();
    expect(next?.assignment).toBe(urgent?.id);
    if (!urgent) expect(next?.stage).toBe(onTrack.find((id) => !model.isDone(id)));
    else expect(next?.kind).toBe(lab.groups.some(({ id }) => model.isDone(id)) ? "lab" : "lesson");
    return { next, classwork };
  }

  /** The main button, the class's page, the lab's page and the terminal name the same work and state. */
  async function expectPagesToAgree(plan: StudyPlan, goals: Goals, index: number, slow: string) {
    const { next, classwork } = await expectNextStep(plan, index, slow);
    const { reader, records } = await openPage(index);
    const { evidence } = reader.currentReader();
    const status = computeLabStatus({ id: lab.id, stages: lab.groups }, evidence);
    const ids = lab.groups.map(({ id }) => id);

    const due = model.listDue();
    const unsent = model.listUnsubmitted(index, ids);
    const complete = due.filter(({ stages }) => stages.every((id) => unsent.includes(id)));
    const onClassPage = classwork.work.filter((work) => isUnsubmitted(work, classwork, evidence));
    expect(onClassPage.map((work) => work.assignment)).toEqual(complete.map(({ id }) => id));
    expect(next?.isUnsubmitted ?? false).toBe(complete.includes(due[0]!));

    const { last } = await labRuns({
      progress: records,
      lab: lab.id,
      labVersion: lab.version,
    }).load();
    const account = (await loadAccountCode(db, viewer, [lab])).get(lab.id)!;
    const facts = { account, sent: [], done: status.done, last, files: readDraft() };
    const inEditor = listUnsubmittedInEditor(lab, facts);
    const onLabPage = listCompleteGoals(goals, inEditor);
    expect(onLabPage.map((goal) => goal.assignment?.id)).toEqual(complete.map(({ id }) => id));

    const isUnearned = (id: string) => unsent.includes(id) && !model.isVerified(id);
    const earnsPartly = due.some((each) => each.hasPartialCredit && each.stages.some(isUnearned));
    const toSubmit = findGoalToSubmit(goals, status, inEditor);
    expect(toSubmit !== undefined).toBe(complete.length > 0 || earnsPartly);
    if (!next?.assignment) return;

    const goal = findCurrentGoal(goals, status);
    expect(goal.assignment?.id).toBe(next.assignment);
    // All stages are in one file, so a closed one leads only if it comes before the due ones.
    const first = listAskedStages(goals, status.done).find((id) => !model.isDone(id));
    if (!goal.stages.every(model.isDone) && !goal.stages.includes(first!)) {
      expect(ids.indexOf(first!)).toBeLessThan(ids.indexOf(goal.stages.at(-1)!));
    }

    const inTerminal = judgeGoal(
      goals,
      computeGradeStatus(lab.groups, createReport(model.draft, false)),
    );
    expect(inTerminal.goal.assignment?.isClosed).toBe(false);
  }

  /** The latest grade is called a success if it has completed an assignment, and never if it covers none. */
  async function expectVerdict(goals: Goals): Promise<void> {
    const passes = model.grades.at(-1);
    if (!passes || !lastSubmission || model.assignments.length === 0) return;

    const { report } = await getSubmission(db, viewer, student.gradeKey, lastSubmission);
    // The lab's page sets a grade aside once the lab has changed.
    if (report!.labVersion !== lab.version) return;
    const { goal, result } = judgeGoal(goals, computeGradeStatus(lab.groups, report!), {
      submission: lastSubmission,
    });
    const completed = model.assignments.filter(
      (each) => model.findCompletion(each) === model.grades.length - 1,
    );
    if (completed.length > 0) expect(goal.assignment?.id).toBe(completed.at(-1)?.id);
    expect(result === "verified").toBe(goal.stages.every((id) => passes.includes(id)));
  }

  async function expectAgreement(index: number, slow: string) {
    const stages = lab.groups;
    const ids = stages.map(({ id }) => id);
    const done = ids.filter(model.isDone);
    const isLabDone = model.hasLabPass || done.length === ids.length;
    const nextOfTrack = onTrack.find((id) => !done.includes(id));
    const lesson = {
      id: "intro",
      title: "",
      minutes: 1,
      assumes: [],
      missions: [],
      href: "/",
      questions: 0,
    };
    const planLab = { id: lab.id, title: "", stages: ids.map((id) => [id, id, 1] as const) };
    const plan: StudyPlan = {
      locale: "en",
      words: words.en,
      lessons: [{ ...lesson, labs: [planLab] }],
      path: [],
      tracks: { short: { title: "", steps: [onTrack.map((id) => ids.indexOf(id) + 1)] } },
    };
    const work = await loadOpenLabWork(student, viewer, [lab.id]);
    const goals = listGoals(
      listGoalSources(plan, lab, listAssignedGoals(student.catalog, work)),
      "short",
    );
    const scores = model.assignments.map((each) => 10 * model.computeShare(each));
    expect(work.map(({ result }) => result.score)).toEqual(scores);
    await expectVerdict(goals);
    await expectPagesToAgree(plan, goals, index, slow);

    // The terminal and the server's pages read the account, and other pages read their browser.
    const views = [(await getProgress(db, viewer)).evidence];
    for (const index of [0, 1]) views.push((await openPage(index)).reader.currentReader().evidence);
    for (const evidence of views) {
      const status = computeLabStatus({ id: lab.id, stages }, evidence);
      expect(status.pass !== undefined).toBe(model.hasLabPass);
      expect(ids.filter((id) => status.stages.get(id) === "verified")).toEqual(
        ids.filter(model.isVerified),
      );
      expect(
        listWrittenStages(lab, status, { "queue.ts": "written" }, undefined, undefined),
      ).toEqual(done);

      const modules = [
        {
          id: "",
          number: 1,
          title: "",
          missions: [],
          lessons: [{ ...lesson, labs: [{ ...planLab, href: "/", stages }] }],
        },
      ];
      const page = renderToStaticMarkup(
        <Overview
          locale="en"
          has={{ labs: true, missions: false }}
          modules={modules}
          done={{ read: [], quizzes: {}, evidence }}
        />,
      );
      const shownCount = /(\d) of \d stages/.exec(page)?.[1] ?? (isLabDone ? ids.length : 0);
      expect(Number(shownCount)).toBe(done.length);
      expect(/>\s*verified</.test(page)).toBe(model.hasVerifiedLab);

      const learner = {
        lessons: [],
        evidence,
        lab: "",
        editedAt: 0,
        recent: [],
        doneAt: 0,
        track: "short",
      };
      expect(nextOnTrack(plan, learner)?.stage).toBe(nextOfTrack);
      const trackStep = { kind: "lab", id: lab.id, stages: onTrack.map((id) => ({ id })) } as const;
      expect(isStepDone(trackStep, learner)).toBe(nextOfTrack === undefined);
      expect(isStepDone({ kind: "lab", id: lab.id, allStages: stages }, learner)).toBe(isLabDone);

      if (model.listUnsettled().length === 0) {
        expect(findCurrentGoal(goals, status).stages).toEqual(onTrack);
      }
      expect(evidenceOf(evidence, lab.id).length).toBeLessThanOrEqual(2 * (ids.length + 1));
    }
  }
  return { take, expectAgreement };
}

it("gives the same answer in every reader after each step", async () => {
  const walk = fc.property(
    fc.array(assign, { maxLength: 3 }),
    fc.array(fc.tuple(step, device, slowUrl), { minLength: 6, maxLength: 10 }),
    async (assignments, steps) => {
      const world = await createWorld(await databases.fresh());
      for (const each of assignments) await world.take(each);
      for (const [each, index, slow] of steps) {
        await world.take(each);
        await world.expectAgreement(index, slow);
      }
    },
  );
  await fc.assert(walk, walkRuns(20));
});
