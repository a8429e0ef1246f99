/** Scores a practice exam with the functions that score a class's exam on the server. */
import type { ExamResults, TaskWithSolution } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { isRightAnswer } from "@/lib/contract/marking";
import { applyGradingRules, type Mission } from "@/lib/contract/mission";
import { getExamGradingRules } from "@/lib/contract/mission-diagnosis";
import { scoreMission, type MissionResult } from "@/lib/contract/mission-score";
import { variantOf } from "@/lib/contract/mission-variant";
import { withRecoveryTime, type Recording } from "@/lib/contract/recording";
import type { Run } from "../../store/attempt-repository";
import { hasInput } from "../../store/recordings";
import type { Sandbox } from "../../store/services";
import type { PracticeSitting } from "./record";

/** Replays a recording. Resolves to undefined if the replay failed. */
export type Judge = (mission: Mission, recording: Recording) => Promise<MissionResult | undefined>;

export function judgeIn(openSandbox: () => Sandbox): Judge {
  return async (mission, recording) => {
    const sandbox = openSandbox();
    const answer = await sandbox.call({ type: "judge", mission, recording });
    sandbox.close();
    return typeof answer === "string" ? undefined : answer.result;
  };
}

async function scoreRuns(mission: Mission, all: readonly Run[], judge: Judge) {
  const runs = all.filter(({ recording }) => hasInput(recording));
  const results: MissionResult[] = [];
  for (const { recording, isFinished } of runs) {
    const result = await judge(mission, isFinished ? recording : withRecoveryTime(recording));
    if (result) results.push(result);
  }
  const missionScore = scoreMission(results);
  const { share } = missionScore;
  const hasFailed = results.length < runs.length && share < 1;
  const state = runs.length === 0 ? "unanswered" : hasFailed ? "unverified" : "graded";
  return { state, share, shareWithLateWork: share, missionScore } as const;
}

/** @param missions by id. A task whose mission has left the course is not counted */
export async function resultsOf(
  sitting: PracticeSitting,
  missions: ReadonlyMap<string, Mission>,
  judge: Judge,
): Promise<ExamResults> {
  const tasks: TaskWithSolution[] = [];
  for (const task of sitting.tasks) {
    const { id: taskId, points, source, seed } = task;
    const common = { taskId, points, source, isDropped: false };
    const mission = missions.get(source);
    if (task.kind === "question") {
      const { question, solution } = task;
      const answer = sitting.answers[taskId]?.option;
      const share = Number(isRightAnswer(solution, answer));
      const state = answer ? "graded" : "unanswered";
      const earned = { state, share, shareWithLateWork: share, answer } as const;
      tasks.push({ ...common, ...earned, kind: "question", question, solution });
    } else if (mission) {
      const judged = applyGradingRules(mission, getExamGradingRules(mission));
      const { title, causes, possibleCauses } = variantOf(judged, seed);
      const earned = await scoreRuns(judged, sitting.runs[taskId] ?? [], judge);
      tasks.push({ ...common, ...earned, kind: "mission", title, seed, causes, possibleCauses });
    }
  }
  const maximum = tasks.reduce((sum, { points }) => sum + points, 0);
  return { score: scoreOfTasks(tasks), maximum, tasks };
}
