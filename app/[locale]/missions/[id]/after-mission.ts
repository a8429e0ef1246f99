import type { CourseMission } from "@/lib/content/model/types";
import { difficulties } from "@/lib/contract/mission";
import {
  nextOwnStep,
  nextStep,
  type Learner,
  type Step,
  type StudyPlan,
} from "../../_progress/next-step";

type Mission = Pick<CourseMission, "id" | "difficulty" | "needsCode">;

/** The missions that are as hard as this one or one level harder, and need code only if it does. */
export function fittingMissions(missions: readonly Mission[], id: string): string[] {
  const current = missions.find((mission) => mission.id === id);
  if (!current) return [];
  const levels = difficulties.slice(difficulties.indexOf(current.difficulty)).slice(0, 2);
  return missions
    .filter(
      ({ difficulty, needsCode }) =>
        levels.includes(difficulty) && (current.needsCode || !needsCode),
    )
    .map((mission) => mission.id);
}

/** A mission of fitting difficulty, if the learner's next step is not one. */
export function anotherMission(
  plan: StudyPlan,
  learner: Learner,
  fitting: readonly string[],
): Step | undefined {
  const step = nextStep(plan, learner);
  if (step?.kind === "mission" && fitting.includes(step.id)) return undefined;
  const another =
    nextOwnStep(plan, learner, "mission", fitting) ?? nextOwnStep(plan, learner, "mission");
  return another?.key === step?.key ? undefined : another;
}
