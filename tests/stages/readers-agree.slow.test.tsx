/** A seeded walk through all ways to finish stages. After each step, every reader must agree with a plain model. */
import "fake-indexeddb/auto";
import fc from "fast-check";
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
import { listOpenWork } from "@/lib/classes/reports/open-work";
import { getLabAgenda } from "@/lib/classes/reports/agenda";
import { enroll, newClass, reportWith } from "@/lib/classes/testing";
import { courseOf, gradeStages, labWith, publish, waitingIds } from "@/lib/classes/testing/course";
import { evidenceOf, wholeLab } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import { findCurrentGoal, findGoalToSubmit, type Goals, listGoals } from "@/lib/contract/goal";
import { computeGradeStatus, judgeGoal } from "@/lib/contract/goal-verdict";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { isStepDone } from "@/lib/contract/track";
import type { Database } from "@/lib/db";
import * as words from "@/lib/i18n/messages/next-step";
import { getProgress, getSubmission, mergeProgress, mergeSchema, submit } from "@/lib/progress";
import { Overview } from "@/lib/ui/progress/overview";
import { listWrittenStages } from "@/lib/ui/workspace/editor-stages";
import { onSqlite } from "../helpers/databases";
import { createDeferred } from "../helpers/deferred";
import { walkRuns } from "../helpers/walk-seeds";
import { Model } from "./model";

const databases = onSqlite();
afterEach(() => vi.unstubAllGlobals());

const firstStages = ["a", "b", "c"];
const onTrack = ["a", "c"];
/** The two assignments overlap, and either may be due first. */
const part = { item: "lab:queue:b,c", stages: ["b", "c"], due: "2040-02-01T23:59" };
const terms = fc.constantFrom<Terms>(
  part,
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
const step = fc.oneof(
  fc.record({ kind: fc.constant("run"), device, passing, isOffline: fc.boolean() }),
  fc.record({ kind: fc.constant("submit"), passing, isSlow: fc.boolean() }),
  fc.record({ kind: fc.constant("assign"), terms }),
  // A reset runs the starter, or submits it.
  fc.record({ kind: fc.constantFrom("run", "submit"), device, passing: fc.constant([]) }),
  fc.record({
    kind: fc.constantFrom("grade", "add a stage", "clear the browser", "upgrade"),
    device,
  }),
);
type Step = {
  kind: string;
  device?: number;
  passing?: readonly string[];
  isOffline?: boolean;
  isSlow?: boolean;
  terms?: Terms;
};

const newBrowser = () => ({ indexedDB: new IDBFactory(), stored: new Map<string, string>() });

async function createWorld(db: Database) {
  const teacher = await newClass(db);
  const student = await enroll(teacher);
  const { viewer } = student;
  const browsers = [newBrowser(), newBrowser()];
  const model = new Model();
  let lab = labWith(firstStages);
  const assignedItems = new Set<string>();
  /** The stages that pass in the submission that waits for its grade. */
  let waiting: readonly string[] | undefined;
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
          const work = await listOpenWork(student, viewer, await listMemberships(db, viewer));
          return Response.json({ classwork: { work, locked: [] } });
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

  async function gradeWaiting(): Promise<void> {
    const passes = waiting;
    if (!passes) return;

    waiting = undefined;
    const failing = lab.groups.map(({ id }) => id).filter((id) => !passes.includes(id));
    [lastSubmission] = await waitingIds(db);
    await gradeStages(teacher, () => failing);
    model.grades.push(failing.length === 0 ? [...passes, wholeLab] : passes);
    model.hasVerifiedLab ||= failing.length === 0;
    model.hasLabPass ||= failing.length === 0;
  }

  async function take({
    kind,
    device: index = 0,
    passing: wanted = [],
    isOffline,
    isSlow,
    terms,
  }: Step) {
    const ids = lab.groups.map(({ id }) => id);
    const passes = ids.filter((id) => wanted.includes(id));
    const failing = ids.filter((id) => !wanted.includes(id));
    if (kind === "run") {
      const { records } = await openPage(index, isOffline);
      const values = Object.fromEntries(failing.map((id) => [`${id}.a`, ""]));
      const report = reportWith(
        values,
        { lab: lab.id, labVersion: lab.version, seed: 1 },
        lab.tests,
      );
      await records.recordEvidence(
        lab.id,
        readEvidence(report, { source: "browser", at: Date.now() }),
      );
      await records.push();
      // A later page sends what this one could not.
      if (isOffline) await openPage(index);
      for (const id of passes) model.inBrowser.add(id);
      model.hasLabPass ||= failing.length === 0;
    } else if (kind === "submit") {
      await gradeWaiting();
      await submit(db, viewer, lab, { files: { "queue.ts": `// ${++submissions}` } });
      model.passedBeforeSubmission = [...model.inBrowser];
      waiting = passes;
      if (!isSlow) await gradeWaiting();
    } else if (kind === "grade") {
      await gradeWaiting();
    } else if (terms && !assignedItems.has(terms.item)) {
      const { item, stages = ids, due } = terms;
      const hasPartialCredit = item === part.item;
      const { id } = await actions.assign(teacher, {
        item,
        due,
        points: 10,
        partialCredit: hasPartialCredit,
      });
      assignedItems.add(item);
      model.assign({ id, stages, hasPartialCredit, due });
    } else if (kind === "add a stage") {
      await gradeWaiting();
      lab = labWith([...firstStages, "new"]);
      await publish([teacher, student], courseOf([lab]));
    } else if (kind === "clear the browser") browsers[index] = newBrowser();
    // An earlier release stored grades without their evidence.
    else if (kind === "upgrade") await db.gradeEvidence.deleteMany();
  }

  /** While one request is held back, a page suggests nothing. Then it suggests the most urgent work. */
  async function expectNextStep(plan: StudyPlan, index: number, slow: string): Promise<void> {
    const asked = createDeferred<void>();
    const released = createDeferred<void>();
    const reader = await loadPage(index, async (url) => {
      if (url !== slow) return;
      asked.resolve();
      await released.promise;
    });
    const { currentClasswork, watchClasswork } = await import("@/lib/progress/client/classwork");
    const suggest = () =>
      nextStep(plan, { ...reader.currentReader(), track: "short", classwork: currentClasswork() });

    const first = createDeferred<NextStep | undefined>();
    const stopWatching = watchClasswork(() => {
      if (currentClasswork() !== "pending") first.resolve(suggest());
    });
    await asked.promise;
    expect(suggest()).toBeUndefined();
    released.resolve();
    const next = await first.promise;
    stopWatching();

    const urgent = model.findMostUrgent();
    expect(next?.assignment).toBe(urgent?.id);
    if (!urgent) return expect(next?.stage).toBe(onTrack.find((id) => !model.isDone(id)));
    expect(next?.kind).toBe(lab.groups.some(({ id }) => model.isDone(id)) ? "lab" : "lesson");
    expect(next?.isUnsubmitted ?? false).toBe(model.isUnsubmitted(urgent));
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
    const { work } = await getLabAgenda(student, viewer, lab.id);
    const goals = listGoals(listGoalSources(plan, lab, listAssignedGoals(work)), "short");
    const scores = model.assignments.map((each) => 10 * model.computeShare(each));
    expect(work.map(({ result }) => result.score)).toEqual(scores);
    await expectVerdict(goals);
    await expectNextStep(plan, index, slow);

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

      const unsettled = model.listUnsettled();
      expect(findCurrentGoal(goals, status).stages).toEqual(unsettled[0]?.stages ?? onTrack);
      const isUnearned = (id: string) => model.isDone(id) && !model.isVerified(id);
      const earnsPoints = unsettled.some(
        (each) =>
          each.stages.every(model.isDone) ||
          (each.hasPartialCredit && each.stages.some(isUnearned)),
      );
      expect(findGoalToSubmit(goals, status, done) !== undefined).toBe(earnsPoints);
      expect(evidenceOf(evidence, lab.id).length).toBeLessThanOrEqual(2 * (ids.length + 1));
    }
  }
  return { take, expectAgreement };
}

it("gives the same answer in every reader after each step", async () => {
  const walk = fc.asyncProperty(
    fc.array(fc.tuple(step, device, slowUrl), { minLength: 6, maxLength: 10 }),
    async (steps) => {
      const world = await createWorld(await databases.fresh());
      for (const [each, index, slow] of steps) {
        await world.take(each);
        await world.expectAgreement(index, slow);
      }
    },
  );
  await fc.assert(walk, walkRuns(20));
});
