import { afterAll, expect, it, vi } from "vitest";
import { replay } from "@/cluster/session/recording";
import { type Recording, recordingFile } from "@/lib/contract/recording";
import { actions } from "@/lib/classes/actions";
import { toLocalTime } from "@/lib/classes/basics/time";
import { examContent as otherContent } from "@/lib/classes/testing/exams";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { startMission } from "@/lib/classes/work/missions";
import { mission as outage, runOf } from "@/lib/classes/testing/missions";
import { enroll, newClass } from "@/lib/classes/testing";
import type { Mission } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { claimSubmission } from "@/lib/progress/claim";
import { startGradingQueue } from "@/lib/progress/queue";
import { gradeKey } from "@/lib/progress/testing";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { onSqlite } from "@/tests/helpers/databases";
import { createTrustedPool } from "@/tests/helpers/trusted-pool";
import { replayUnfinished, saveAttempt } from "./assigned-missions";
import { requireGradable } from "./gradable";

/** It has 36 variants, and each needs a different command. */
const mission: Mission = {
  ...outage,
  causes: [],
  parameters: { app: ["shop", "billing", "catalog"], port: { from: 8081, to: 8092 } },
  goals: [
    {
      text: { en: "The port is configured", zh: "端口已配置" },
      check: 'get("configmap", "((app))").data.port == "((port))"',
    },
  ],
};

vi.mock("@/lib/content", () => ({ getMissionPart: async () => ({ ok: true, value: mission }) }));

const kit = readClusterBundle();
const databases = onSqlite();
const pool = createTrustedPool();
afterAll(() => pool.close());

function fixFor(seed: number): string {
  const { app, port } = variantOf(mission, seed).values;
  return `kubectl create configmap ${app} --from-literal=port=${port}`;
}

function finished(seed: number, line: string, end = 6_000) {
  const run = runOf(seed, [line], { isFinished: true, playedAt: Date.now() });
  return { ...run, recording: { ...run.recording, kitVersion: kit.version, end } };
}

/** An exam draws its task from the course, which here has only this mission. */
const examContent = { ...otherContent, mission: async () => mission };

it("gives 30 students their own variants, fails a classmate's recording, and scores the rest", async () => {
  const db = await databases.fresh();
  const teacher = { ...(await newClass(db)), examContent };
  const opens = toLocalTime(Date.now(), "Asia/Shanghai");
  await actions.assign(teacher, { item: "mission:outage", opens, timeLimit: 600, points: 20 });
  const enrolled = [];
  for (let n = 0; n < 30; n++) enrolled.push(await enroll(teacher));
  const students = await Promise.all(
    enrolled.map(async (student) => ({ ...student, ...(await startMission(student, mission)) })),
  );
  expect(new Set(students.map(({ seed }) => fixFor(seed))).size).toBe(30);

  const ada = students[0]!;
  const copier = students[1]!;
  const adas = finished(ada.seed, fixFor(ada.seed));
  await expect(saveAttempt(copier, mission, adas)).rejects.toMatchObject({
    code: "recording-not-yours",
  });
  await expect(
    saveAttempt(ada, mission, finished(ada.seed, "sleep 46m", 46 * 60_000)),
  ).rejects.toMatchObject({ code: "recording-too-long" });
  await expect(
    saveAttempt(ada, mission, finished(ada.seed, "x".repeat(1_000_000))),
  ).rejects.toMatchObject({ code: "too-large" });
  for (const student of students) {
    const fix = fixFor(student === copier ? ada.seed : student.seed);
    await saveAttempt(student, mission, finished(student.seed, fix));
  }

  const queue = await startGradingQueue({
    db,
    gradeKey,
    concurrency: 1,
    grade: async (job) => (await requireGradable(job.lab)).grade(pool, job),
  });
  await queue.whenIdle();
  await queue.close();

  const { rows } = await getGradebook(teacher);
  const others = rows.filter(({ student }) => student.id !== copier.memberId);
  expect(others.map(({ total }) => total)).toEqual(Array(29).fill(20));
  expect(rows.find((row) => !others.includes(row))?.results).toMatchObject([
    { status: "started", score: 0, attempts: 1, hold: undefined },
  ]);
});

it("passes an unfinished attempt whose last command takes effect after its recording ends", async () => {
  const db = await databases.fresh();
  const teacher = { ...(await newClass(db)), examContent };
  const opens = toLocalTime(Date.now(), "Asia/Shanghai");
  await actions.assign(teacher, { item: "mission:outage", opens, timeLimit: 30, points: 20 });
  const ada = await enroll(teacher);
  const { seed } = await startMission(ada, mission);
  const run = finished(seed, `sleep 30 && ${fixFor(seed)}`);
  await saveAttempt(ada, mission, { ...run, isFinished: false });
  expect(await replayUnfinished(db, Date.now() + 32 * 60_000)).toBe(1);
  const job = (await claimSubmission(db, "test/1/a/0", 3_600_000))!;
  const recording = JSON.parse(job.files[recordingFile]!) as Recording;
  const verdictOf = async (end: number) =>
    (await replay({ kit, drain, mission }, { ...recording, end }, {})).attempt?.grade.verdict;
  expect([await verdictOf(run.recording.end), await verdictOf(recording.end)]).toEqual([
    "open",
    "passed",
  ]);
});
