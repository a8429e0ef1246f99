/**
 * The time from the end of an exam until every score is known: `exam-tasks [students] [minutes]`.
 * The exam has three missions and a question. Each student fixes each mission after that many virtual
 * minutes, and their diagnoses differ. All attempts are left to the final replays, which is the slowest case.
 * Then some of the replays run again, while the students submit a lab.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { submissionOf } from "@/cluster/missions/submission";
import type { Viewer } from "@/lib/auth/viewer";
import type { Scope } from "@/lib/classes/model/access";
import { startTask, type TaskKey } from "@/lib/classes/work/mission-tasks";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { staysInFastLane } from "@/lib/classes/work/exam-replays";
import { saveAnswers } from "@/lib/classes/work/sitting";
import { answer, examContent, examOf, sit } from "@/lib/classes/testing/exams";
import { queueFinalReplays } from "@/lib/classes/work/final-replays";
import { enroll, newClass } from "@/lib/classes/testing";
import { thisMachine } from "@/lib/config/machine";
import { missionLab } from "@/lib/contract/mission";
import { recordingFile } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import { type DatabaseTarget, openDatabase } from "@/lib/db/client";
import { migrate } from "@/lib/db/migrate";
import { createGraderPool } from "@/lib/grader/server/pool";
import { jobKinds } from "@/lib/progress/job-kinds";
import { startGradingQueue } from "@/lib/progress/queue";
import { submit, type SubmittableLab } from "@/lib/progress/submissions";
import { gradeKey } from "@/lib/progress/testing";
import { saveExamAttempt } from "@/lib/site/assigned-missions";
import type { Gradable } from "@/lib/site/gradable/gradable";
import { gradableMission } from "@/lib/site/gradable/mission";
import { buildCluster, ensureLabsBuilt } from "@/scripts/shared/built-labs";
import type { Playable } from "@/scripts/shared/missions/load";
import { playable } from "@/scripts/shared/missions/testing";
import { root } from "@/scripts/launcher/root.mjs";
import { LabWait } from "./exam/lab-wait";
import { playMission, type Way } from "./exam/play-mission";
import { printTable, quantile } from "./table";

const [students = 30, minutes = 5] = process.argv.slice(2).map(Number);
const missionIds = ["connection-refused", "pods-stay-pending", "rollout-never-finishes"];
/** The points of a complete fix, out of 10, with each kind of diagnosis. */
const pointsWith: Record<Way, number> = { evidence: 10, cause: 4, nothing: 2, "wrong cause": 0 };
const ways = Object.keys(pointsWith) as Way[];

await ensureLabsBuilt();
await buildCluster();
const playables = new Map<string, Playable>();
const gradables = new Map<string, Gradable>();
for (const id of missionIds) {
  const loaded = await playable(id);
  playables.set(id, loaded);
  gradables.set(missionLab(id), await gradableMission(loaded.mission));
}

async function solve(student: Scope, task: TaskKey, loaded: Playable, way: Way): Promise<void> {
  const started = await startTask(student, task);
  const run = await playMission(loaded, started, way, minutes);
  await saveExamAttempt(student, task, { ...run, isFinished: false });
}

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-bench-"));
const target: DatabaseTarget = { provider: "sqlite", url: `file:${path.join(folder, "exam.db")}` };
await migrate(root, target);
const db = openDatabase(target);
const graders = thisMachine().cores;
const pool = createGraderPool({ size: graders, replaySize: graders });
const labWait = new LabWait(db, process.env.LAB ?? "workqueue");
gradables.set(labWait.gradable.id, labWait.gradable);
const unfinished = () => db.submission.count({ where: { status: { not: "done" } } });
try {
  const teacher = {
    ...(await newClass(db)),
    examContent: { ...examContent, mission: async (id: string) => playables.get(id)?.mission },
  };
  const tasks = [
    ...missionIds.map(() => ({ kind: "mission", points: 10, pool: missionIds })),
    { kind: "question", points: 10, pool: ["remainder"] },
  ];
  const { examId } = await examOf(teacher, { tasks, timeLimit: 1440 });
  const expected = new Map<string, number>();
  for (let n = 0; n < students; n++) {
    const student = await enroll(teacher);
    const paper = await sit(student, examId);
    const isRight = n % 3 > 0;
    let score = isRight ? 10 : 0;
    for (const [index, task] of paper.tasks.entries()) {
      if (task.kind !== "mission") continue;
      const way = ways[(n + index) % ways.length]!;
      await solve(student, { examId, taskId: task.id }, playables.get(task.mission.id)!, way);
      score += pointsWith[way];
    }
    expected.set(student.memberId, score);
    const { sittingId = "" } = await answer(student, examId, paper, missionIds.length, isRight);
    await saveAnswers(student, examId, { sittingId, answers: [], handIn: true });
  }

  const sent: { student: Viewer; lab: SubmittableLab; files: SourceFiles }[] = [];
  let isExam = true;
  const start = performance.now();
  const replays = await queueFinalReplays(db, async (student, id, { recording }) => {
    const files = submissionOf(recording, {});
    const lab = gradables.get(missionLab(id))!.submittable(files);
    sent.push({ student, lab, files });
    return (await submit(db, student, lab, { files })).id;
  });
  const queue = await startGradingQueue({
    db,
    gradeKey,
    concurrency: graders,
    replays: { concurrency: graders, kinds: jobKinds([labWait.gradable.id]) },
    onChange: labWait.onChange,
    isCostly: async (report, job) =>
      isExam && !(await staysInFastLane(db, job.submissionId, report)),
    grade: ({ lab, files, seed, slowLane, userId }, signal) =>
      gradables.get(lab)!.grade(pool, { files, seed, slowLane, signal }, { db, userId }),
  });
  while ((await unfinished()) > 0) {
    queue.wake();
    await queue.whenIdle();
  }
  const { rows } = await getExamOverview(teacher, examId);
  const seconds = (performance.now() - start) / 1000;

  isExam = false;
  let turn = 0;
  const timeLab = () => labWait.time(queue, sent[turn++ % sent.length]!.student);
  const idle: number[] = [];
  for (let n = 0; n < 15; n++) idle.push(await timeLab());
  // The first grades start the lab's process and warm it up.
  idle.splice(0, 5);
  for (const { student, lab, files } of sent.slice(0, 9 * graders))
    await submit(db, student, lab, { files: { [recordingFile]: `${files[recordingFile]}\n` } });
  queue.wake();
  const busy: number[] = [];
  // Each sample begins while all places for replays are taken.
  for (await setTimeout(1_000); (await unfinished()) > graders; await setTimeout(1_000))
    busy.push(await timeLab());
  await queue.close();

  const wrong = rows.filter(
    ({ student, score, tasks: results }) =>
      score !== expected.get(student.id) || results.some(({ state }) => state !== "graded"),
  );
  for (const { student, tasks: results } of wrong)
    console.error(`Expected ${expected.get(student.id)} points for ${JSON.stringify(results)}`);
  const right = rows.length - wrong.length;
  if (right < students) process.exitCode = 1;
  printTable([
    {
      what: `${students} students, ${replays} replays of ${minutes} virtual min, on ${graders} graders`,
      figure: `${seconds.toFixed(1)} s`,
      goal: "under 300 s",
    },
    { what: "right scores", figure: `${right} of ${students}`, goal: "all" },
    ...[0.5, 1].map((q) => {
      const during = quantile(busy, q);
      const before = quantile(idle, q);
      return {
        what: `a verdict on ${labWait.gradable.id} during the replays and before, ${q < 1 ? "p50" : "longest"}`,
        figure: `${during.toFixed(0)} ms / ${before.toFixed(0)} ms = ${(during / before).toFixed(2)}`,
        goal: "at most 2",
      };
    }),
  ]);
} finally {
  await pool.close();
  await db.$disconnect();
  rmSync(folder, { recursive: true, force: true });
}
