/** The parts of one student's result in a task. */
import type { ReactNode } from "react";
import type { TaskWithSolution, TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import type { MissionScore } from "@/lib/contract/mission-score";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { StatusMark } from "@/lib/ui/primitives/status-mark";

/** One student's points in a task, or the reason why they have none yet. */
export function TaskScore({ locale, task }: { locale: Locale; task: TaskResult }): ReactNode {
  const { state } = task;
  const { states } = messages[locale].tasks;
  if (state === "unverified" || state === "offline")
    return <StatusMark status="warning">{states[state]}</StatusMark>;
  if (state !== "graded") return states[state];
  const score = `${scoreOfTasks([{ ...task, isDropped: false }])}/${task.points}`;
  if (task.isDropped) return <s>{score}</s>;
  const { taskScore, correction } = messages[locale];
  const note = task.isSet ? taskScore.isSet : correction.applied[task.correction ?? "none"];
  const { used = 0, penalty = 0 } = task.tries ?? {};
  const { triesUsed, latePenalty } = messages[locale].tasks;
  return [score, note, used > 1 && triesUsed(used), penalty > 0 && !note && latePenalty(penalty)]
    .filter(Boolean)
    .join(" · ");
}

/** The parts of a mission's score. Undefined until the server has replayed the work. */
export const replayedScore = ({ state, missionScore }: TaskResult): MissionScore | undefined =>
  state === "graded" || state === "offline" ? missionScore : undefined;

/** The labels of the causes in a student's variant, or their ids if the mission has no labels. */
export function trueCauses(
  { causes = [], possibleCauses }: Extract<TaskWithSolution, { kind: "mission" }>,
  locale: Locale,
): ReactNode {
  const labels = causes.map(
    (cause) => possibleCauses?.find(({ id }) => id === cause)?.label[locale] ?? cause,
  );
  return inlineMarkup(labels.join(" · ") || "–");
}
