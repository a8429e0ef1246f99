import type { Viewer } from "@/lib/auth/viewer";
import type { Scope } from "@/lib/classes/model/access";
import { saveTaskRun, type TaskKey } from "@/lib/classes/work/mission-tasks";
import { queueFinalReplays } from "@/lib/classes/work/final-replays";
import { saveRun } from "@/lib/classes/work/missions";
import { recordingLimits, type SavedRun } from "@/lib/contract/assigned-mission";
import { type Mission, missionLab } from "@/lib/contract/mission";
import { isTooLong, type Recording, recordingFile } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { checkFiles } from "@/lib/progress/files";
import { submit } from "@/lib/progress/submissions";
import { gradableMission } from "./gradable/mission";
import { missionOf } from "./missions";

export async function requireMission(id: string): Promise<Mission> {
  const mission = await missionOf(missionLab(id));
  if (!mission) throw new Problem("not-found");
  return mission;
}

/** Stores a student's attempt at an assigned mission, and submits it if it is finished. The caller wakes the queue. */
export async function saveAttempt(
  scope: Scope,
  mission: Mission,
  run: SavedRun<Recording>,
  now = Date.now(),
): Promise<void> {
  const files = checkedFilesOf(run);
  await saveRun(scope, mission, run, () => queue(scope.db, scope.viewer, mission, files), now);
}

/** As {@link saveAttempt}, for a task of an exam. */
export async function saveExamAttempt(
  scope: Scope,
  task: TaskKey,
  run: SavedRun<Recording>,
): Promise<void> {
  const files = checkedFilesOf(run);
  await saveTaskRun(scope, task, run, (mission) => queue(scope.db, scope.viewer, mission, files));
}

function checkedFilesOf(run: SavedRun<Recording>): SourceFiles {
  if (isTooLong(run.recording)) throw new Problem("recording-too-long");
  const files = filesOf(run);
  checkFiles(files, recordingLimits);
  return files;
}

/** Queues the attempts that were unfinished at their due date, and returns their number. The caller wakes the queue. */
export function replayUnfinished(db: Database, now: number, signal?: AbortSignal): Promise<number> {
  return queueFinalReplays(
    db,
    async (student, mission, run) =>
      queue(db, student, await requireMission(mission), filesOf(run)),
    now,
    signal,
  );
}

/** In this order, no source file can take the place of the recording that was checked. */
const filesOf = (run: Pick<SavedRun<Recording>, "recording" | "sources">): SourceFiles => ({
  ...run.sources,
  [recordingFile]: JSON.stringify(run.recording),
});

async function queue(
  db: Database,
  student: Viewer,
  mission: Mission,
  files: SourceFiles,
): Promise<string> {
  const lab = (await gradableMission(mission)).submittable(files);
  // Practice must not use up the day's allowance for an exam. The number of attempts has its own limit.
  return (await submit(db, student, { ...lab, rateLimit: undefined }, { files })).id;
}
