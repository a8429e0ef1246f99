/** Which stages of a lab the course's tracks and its default path ask for. */
import type { Goal, GoalSources } from "@/lib/contract/goal";
import { stepsOf, type StudyPlan } from "./next-step";

export interface GoalLab {
  readonly id: string;
  readonly groups: readonly { readonly id: string }[];
}

export function listGoalSources(
  plan: StudyPlan,
  lab: GoalLab,
  assignments: readonly Goal[] = [],
): GoalSources {
  const steps = stepsOf(plan);
  function findStage(index: number): string | undefined {
    const step = steps[index];
    return step?.id === lab.id ? step.stage : undefined;
  }
  const tracks = Object.entries(plan.tracks).flatMap(([id, track]) => {
    const stagesByStep = track.steps.map((step) => step.flatMap((index) => findStage(index) ?? []));
    const inLab = stagesByStep.filter((stages) => stages.length > 0);
    return inLab.length > 0 ? [[id, inLab] as const] : [];
  });
  return {
    stages: lab.groups.map(({ id }) => id),
    assignments,
    tracks: Object.fromEntries(tracks),
    path: listRuns(plan.path.map(findStage)),
  };
}

/** A step of the default path is a run of stages that no lesson, mission or other lab interrupts. */
function listRuns(path: readonly (string | undefined)[]): string[][] {
  const runs: string[][] = [];
  for (const [index, stage] of path.entries()) {
    if (stage === undefined) continue;
    if (path[index - 1] === undefined) runs.push([]);
    runs.at(-1)?.push(stage);
  }
  return runs;
}
