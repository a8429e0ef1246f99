// @isolated: it replaces the browser's storage.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { wholeLab } from "@/lib/contract/evidence";
import { missionLab, missionStages } from "@/lib/contract/mission";
import type { Database } from "@/lib/db";
import { getDraft, getPasses, getProgress, saveDraft, submit } from "@/lib/progress";
import { claimSubmission } from "@/lib/progress/claim";
import { savedAttempt } from "@/lib/progress/client/testing";
import { collectWork } from "@/lib/progress/client/work-file/collect";
import { composeWorkFile, readWork, type SavedWork } from "@/lib/progress/client/work-file/format";
import { mergeWork } from "@/lib/progress/client/work-file/merge";
import { recordGrade } from "@/lib/progress/record";
import { gradeKey, lab, person, reportOf } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { fixture } from "@/tests/ops/release-files";
import { Device } from "./devices";

const databases = onSqlite();
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const files = (text: string) => ({ "queue.ts": text });

/** Saves the file in a browser that has never seen the account. */
async function saveFile(db: Database, viewer: Viewer): Promise<SavedWork> {
  const device = new Device(db, viewer);
  return collectWork((await device.open()).progress, device.fetch);
}

/** Loads a file into a new account. */
async function loadFile(db: Database, text: string): Promise<Viewer> {
  const viewer = await person(db);
  const device = new Device(db, viewer);
  const { progress } = await device.open();
  const merged = await mergeWork(progress, await readWork(new Blob([text])), device.fetch);
  expect(merged).toEqual({ bothKept: [], refused: [] });
  return viewer;
}

/** A student with a draft, a lab that was only submitted and verified, items and an attempt. */
async function student(db: Database): Promise<Viewer> {
  const viewer = await person(db);
  await saveDraft(db, viewer, { lab: "other", files: files("draft"), base: 0, device: "laptop" });
  await submit(db, viewer, lab, { files: files("from the terminal") });
  const job = (await claimSubmission(db, "grader/1/a/0", 60_000))!;
  await recordGrade(db, gradeKey, job, reportOf(job));
  const tab = await new Device(db, viewer).open();
  await tab.edit({ "file/a": "mine", "choice/track": '{"id":"node","startedAt":1}' });
  await tab.attempts.update("first", () => savedAttempt());
  await tab.progress.markLessonRead("raft");
  await tab.progress.answerQuiz("raft", { question: "q", options: ["a"], correct: true });
  await tab.progress.push();
  await tab.comeBack();
  return viewer;
}

const withoutTimes = ({ account: _, ...work }: SavedWork): unknown =>
  JSON.parse(JSON.stringify(work, (key, value) => (key === "savedAt" ? undefined : value)));

it.each(["work file", "export"])(
  "a %s brings all work into a new account, and no verified pass",
  async (kind) => {
    const db = await databases.fresh();
    const old = await student(db);
    const saved = await saveFile(db, old);
    expect(saved).toMatchObject({
      drafts: [{ files: files("draft") }, { files: files("from the terminal") }],
      passes: [{ lab: lab.id }],
      clusterFiles: [["a", "mine"]],
      attempts: [savedAttempt()],
      account: { email: old.email, passes: [{}], submissions: [{ grade: { verdict: "passed" } }] },
    });
    const exported = await new Device(db, old).fetch("/api/account/export", { method: "GET" });
    const text = kind === "export" ? await exported.text() : composeWorkFile(saved).text;
    await db.user.delete({ where: { id: old.id } });

    const viewer = await loadFile(db, text);
    const again = await saveFile(db, viewer);
    again.drafts.sort((a, b) => a.lab.localeCompare(b.lab));
    expect(withoutTimes(again)).toEqual(withoutTimes(saved));
    const { evidence } = await getProgress(db, viewer);
    expect(evidence[lab.id]?.map(({ source }) => source)).not.toContain("server");
    expect([await getPasses(db, viewer), await db.grade.count()]).toEqual([[], 0]);
  },
);

it.each([
  ["work.json", "workqueue"],
  ["export.json", "workqueue"],
  ["export.json", "reconcile-loop"],
])("%s of release 1.6 brings back the code of %s, and the progress", async (name, id) => {
  const db = await databases.fresh();
  const { drafts, submissions } = JSON.parse(fixture("v1.6", "export.json").toString()) as Record<
    "drafts" | "submissions",
    { lab: string; files: string }[]
  >;
  const code = [...drafts, ...submissions].find((row) => row.lab === id)!.files;

  const viewer = await loadFile(db, fixture("v1.6", name).toString());
  expect((await getDraft(db, viewer, id))?.files).toEqual(JSON.parse(code));
  const { lessons, evidence } = await getProgress(db, viewer);
  expect(lessons).toMatchObject([{ lesson: "why-kubernetes" }]);
  expect(evidence.workqueue).toHaveLength(5);
  expect(evidence["reconcile-loop"]).toContainEqual(
    expect.objectContaining({ stage: wholeLab, source: "browser" }),
  );
});

it("an export of release 1.6 brings back a verified mission as a finished attempt", async () => {
  const { recording } = savedAttempt();
  const createdAt = new Date(9).toISOString();
  const report = { lab: missionLab("outage"), labVersion: "1", verdict: "passed", tests: [] };
  const submission = {
    id: "first",
    lab: report.lab,
    files: JSON.stringify({ "recording.json": JSON.stringify(recording) }),
    createdAt,
    grade: { verdict: "passed", report: JSON.stringify(report), createdAt },
  };
  const exported = {
    format: "reconcile-export-1",
    exportedAt: createdAt,
    submissions: [submission],
  };
  expect(await readWork(new Blob([JSON.stringify(exported)]))).toMatchObject({
    drafts: [],
    stages: [{ lab: missionStages, stage: "outage" }],
    attempts: [{ mission: "outage", isFinished: true, recording }],
  });
});
