/** A goal is a set of a lab's stages that somebody has asked the student for. */
import { areFinished, type LabStatus } from "./stage-status";

export interface Goal {
  /** The goal's source: a class's assignment, the student's track, the default path, or else the whole lab. */
  readonly kind: "assignment" | "track" | "path" | "lab";
  /** The ids of its stages, as the lab has them today. */
  readonly stages: readonly string[];
  /** Set if `kind` is `assignment`. */
  readonly assignment?: AssignedGoal | undefined;
}

/** An assignment's standing, which is computed from signed grades. */
export interface AssignedGoal {
  readonly id: string;
  /** Absent if the student is excused. */
  readonly points?: { readonly score: number; readonly maximum: number } | undefined;
  /** Each stage earns its own points. */
  readonly hasPartialCredit: boolean;
  /** The student has nothing left to submit. */
  readonly isSettled: boolean;
  /** The id of the submission that completed it. */
  readonly completedBy?: string | undefined;
}

/** The sources of a student's goals in one lab. Each list is in the order of the work. */
export interface GoalSources {
  /** The ids of all of the lab's stages. */
  readonly stages: readonly string[];
  /** The student's open assignments, by due date. */
  readonly assignments: readonly Goal[];
  /** The stages of each step in this lab, by the id of the track. */
  readonly tracks: Readonly<Record<string, readonly (readonly string[])[]>>;
  /** The same for the default path. */
  readonly path: readonly (readonly string[])[];
}

/** A lab always has at least one goal. */
export type Goals = readonly [Goal, ...Goal[]];

/**
 * Lists a student's goals in a lab, in the order in which they count. Assignments come first, and
 * then the steps of the chosen track. The default path applies if neither has the lab.
 * @param track the id of the chosen track, or ""
 */
export function listGoals(sources: GoalSources, track: string): Goals {
  const steps = (Object.hasOwn(sources.tracks, track) && sources.tracks[track]) || [];
  const asked = [
    ...sources.assignments,
    ...steps.map((stages): Goal => ({ kind: "track", stages })),
  ];
  const onPath = sources.path.map((stages): Goal => ({ kind: "path", stages }));
  const [first, ...others] = asked.length > 0 ? asked : onPath;
  return first ? [first, ...others] : listLabGoal(sources.stages);
}

export const listLabGoal = (stages: readonly string[]): Goals => [{ kind: "lab", stages }];

/** The ids of the stages of all goals, in the order in which the student is led through them. */
export const listAskedStages = (goals: readonly Goal[]): string[] => [
  ...new Set(goals.flatMap(({ stages }) => stages)),
];

/** An assignment is finished when it is handed in. Any other goal is when its stages have passed. */
export function isGoalFinished(goal: Goal, status: LabStatus): boolean {
  return goal.assignment?.isSettled ?? areFinished(status, goal.stages);
}

/** The goal that the student is working toward: the first unfinished one, or else the last. */
export function findCurrentGoal(goals: Goals, status: LabStatus): Goal {
  return goals.find((goal) => !isGoalFinished(goal, status)) ?? goals.at(-1) ?? goals[0];
}

/**
 * Lists the assignments that a submission would complete.
 * @param passing the ids of the stages whose visible tests the student's code passes
 */
export function listCompleteGoals(goals: readonly Goal[], passing: readonly string[]): Goal[] {
  return goals.filter(
    ({ stages, assignment }) =>
      assignment?.isSettled === false && stages.every((id) => passing.includes(id)),
  );
}

/** Finds an assignment for which a submission would earn points. A complete one comes first. */
export function findGoalToSubmit(
  goals: readonly Goal[],
  status: LabStatus,
  passing: readonly string[],
): Goal | undefined {
  const isNewlyPassing = (id: string): boolean =>
    passing.includes(id) && status.stages.get(id) !== "verified";
  const earnsPartialCredit = ({ stages, assignment }: Goal): boolean =>
    assignment?.isSettled === false && assignment.hasPartialCredit && stages.some(isNewlyPassing);
  return listCompleteGoals(goals, passing)[0] ?? goals.find(earnsPartialCredit);
}
