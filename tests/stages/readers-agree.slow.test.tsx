/** A seeded walk through all ways to finish stages. After each step, every reader must agree with a plain model. */
import "fake-indexeddb/auto";
import fc from "fast-check";
import { IDBFactory } from "fake-indexeddb";
import { renderToStaticMarkup } from "react-dom/server";
import { afterEach, expect, it, vi } from "vitest";
import { listGoalSources } from "@/app/[locale]/_progress/lab-goals";
import { nextOnTrack, type StudyPlan } from "@/app/[locale]/_progress/next-step";
import { listAssignedGoals } from "@/app/[locale]/classes/_parts/assigned-goals";
import { actions } from "@/lib/classes/actions";
import { getLabAgenda } from "@/lib/classes/reports/agenda";
import { enroll, newClass, reportWith } from "@/lib/classes/testing";
import { courseOf, gradeStages, labWith, publish } from "@/lib/classes/testing/course";
import { evidenceOf } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import { findCurrentGoal, findGoalToSubmit, listGoals } from "@/lib/contract/goal";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { isStepDone } from "@/lib/contract/track";
import type { Database } from "@/lib/db";
import * as words from "@/lib/i18n/messages/next-step";
import { getProgress, mergeProgress, mergeSchema, submit } from "@/lib/progress";
import { Overview } from "@/lib/ui/progress/overview";
import { listWrittenStages } from "@/lib/ui/workspace/editor-stages";
import { onSqlite } from "../helpers/databases";
import { walkRuns } from "../helpers/walk-seeds";

const databases = onSqlite();
afterEach(() => vi.unstubAllGlobals());

const firstStages = ["a", "b", "c"];
const onTrack = ["a", "c"];
const assigned = ["b", "c"];

const device = fc.constantFrom(0, 1);
const passing = fc.oneof(
  fc.subarray([...firstStages, "new"]),
  fc.constant([...firstStages, "new"]),
);
const step = fc.oneof(
  fc.record({ kind: fc.constant("run"), device, passing, isOffline: fc.boolean() }),
  fc.record({ kind: fc.constant("submit"), passing }),
  // A reset runs the starter, or submits it.
  fc.record({ kind: fc.constantFrom("run", "submit"), device, passing: fc.constant([]) }),
  fc.record({
    kind: fc.constantFrom("assign", "add a stage", "clear the browser", "upgrade"),
    device,
  }),
);
type Step = { kind: string; device?: number; passing?: readonly string[]; isOffline?: boolean };

const newBrowser = () => ({ indexedDB: new IDBFactory(), stored: new Map<string, string>() });

async function createWorld(db: Database) {
  const teacher = await newClass(db);
  const student = await enroll(teacher);
  const { viewer } = student;
  const browsers = [newBrowser(), newBrowser()];
  const model = {
    inBrowser: new Set<string>(),
    onServer: new Set<string>(),
    hasLabPass: false,
    hasVerifiedLab: false,
  };
  let lab = labWith(firstStages);
  let isAssigned = false;
  let submissions = 0;
  await publish([teacher, student], courseOf([lab]));

  /** Opens a page, which shares only the browser's storage with earlier ones. */
  async function openPage(index: number, isOffline = false) {
    const { indexedDB, stored } = browsers[index]!;
    const network = { isOffline };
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
      async (_url: string, { method, body }: { method: string; body: string }) => {
        if (network.isOffline) throw new TypeError("offline");
        if (method === "GET") return Response.json({ viewer, ...(await getProgress(db, viewer)) });
        return Response.json(await mergeProgress(db, viewer, mergeSchema.parse(JSON.parse(body))));
      },
    );
    vi.resetModules();
    const reader = await import("@/lib/progress/client/reader");
    reader.noteReader({ askedAt: 0 });
    const records = await reader.readerProgress();
    await records.push();
    return { reader, records };
  }

  async function take({ kind, device: index = 0, passing: wanted = [], isOffline }: Step) {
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
    } else if (kind === "submit") {
      await submit(db, viewer, lab, { files: { "queue.ts": `// ${++submissions}` } });
      await gradeStages(teacher, () => failing);
      for (const id of passes) model.onServer.add(id);
      model.hasVerifiedLab ||= failing.length === 0;
    } else if (kind === "assign" && !isAssigned) {
      await actions.assign(teacher, {
        item: `lab:queue:${assigned.join()}`,
        points: 10,
        partialCredit: true,
      });
      isAssigned = true;
    } else if (kind === "add a stage") {
      lab = labWith([...firstStages, "new"]);
      await publish([teacher, student], courseOf([lab]));
    } else if (kind === "clear the browser") browsers[index] = newBrowser();
    // An earlier release stored grades without their evidence.
    else if (kind === "upgrade") await db.gradeEvidence.deleteMany();
    if (kind === "run" || kind === "submit") model.hasLabPass ||= failing.length === 0;
  }

  async function expectAgreement() {
    const stages = lab.groups;
    const ids = stages.map(({ id }) => id);
    const done = ids.filter((id) => model.inBrowser.has(id) || model.onServer.has(id));
    const isLabDone = model.hasLabPass || done.length === ids.length;
    const nextOfTrack = onTrack.find((id) => !done.includes(id));
    const unearned = assigned.filter((id) => !model.onServer.has(id));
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
    if (isAssigned) expect(work[0]?.result.score).toBe(10 - 5 * unearned.length);

    // The terminal and the server's pages read the account, and other pages read their browser.
    const views = [(await getProgress(db, viewer)).evidence];
    for (const index of [0, 1]) views.push((await openPage(index)).reader.currentReader().evidence);
    for (const evidence of views) {
      const status = computeLabStatus({ id: lab.id, stages }, evidence);
      expect(ids.filter((id) => status.stages.get(id) === "verified")).toEqual(
        ids.filter((id) => model.onServer.has(id)),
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

      const isOwed = isAssigned && unearned.length > 0;
      expect(findCurrentGoal(goals, status).stages).toEqual(isOwed ? assigned : onTrack);
      const earnsPoints = isAssigned && unearned.some((id) => done.includes(id));
      expect(findGoalToSubmit(goals, status, done) !== undefined).toBe(earnsPoints);
      expect(evidenceOf(evidence, lab.id).length).toBeLessThanOrEqual(2 * (ids.length + 1));
    }
  }
  return { take, expectAgreement };
}

it("gives the same answer in every reader after each step", async () => {
  const walk = fc.asyncProperty(fc.array(step, { minLength: 6, maxLength: 10 }), async (steps) => {
    const world = await createWorld(await databases.fresh());
    for (const each of steps) {
      await world.take(each);
      await world.expectAgreement();
    }
  });
  await fc.assert(walk, walkRuns(20));
});
