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
  /** It is unfinished, but no longer due, because it is on hold or would earn nothing. */
  readonly isClosed?: boolean | undefined;
  /** The ids of the stages that it builds on and that can earn no more points, in the lab's order. */
  readonly buildsOn?: readonly string[] | undefined;
  /** The student's own due date, in ms since the epoch. */
  readonly dueAt?: number | undefined;
  /** The id of the submission that completed it. */
  readonly completedBy?: string | undefined;
  /** The ids of the stages whose pass no longer counts, because a re-grade has failed them. */
  readonly lostStages?: readonly string[] | undefined;
}

/** The sources of a student's goals in one lab. Each list is in the order of the work. */
export interface GoalSources {
  /** The ids of all of the lab's stages. */
  readonly stages: readonly string[];
  /** The student's open assignments, by due date. Closed ones come last. */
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

export const listLostStages = (goals: readonly Goal[]): string[] => [
  ...new Set(goals.flatMap(({ assignment }) => assignment?.lostStages ?? [])),
];

export const isGoalDue = ({ assignment }: Goal): boolean =>
  assignment?.isSettled === false && !assignment.isClosed;

/**
 * The goals toward which the student is led. A closed assignment counts only if one comes first,
 * because the lab has no other, or because the student has followed a link to it.
 */
export function listLeadingGoals(goals: readonly Goal[]): readonly Goal[] {
  if (goals[0]?.assignment?.isClosed) return goals;
  return goals.filter(({ assignment }) => !assignment?.isClosed);
}

/**
 * The stages of closed assignments that come before a goal's own, because it needs their code.
 * Once all of its own stages have passed, it needs no unfinished one.
 * @param done the ids of the stages that have passed
 */
export function listNeededStages({ stages, assignment }: Goal, done: readonly string[]): string[] {
  const earlier = assignment?.buildsOn ?? [];
  const hasPassed = stages.every((id) => done.includes(id));
  return hasPassed ? earlier.filter((id) => done.includes(id)) : [...earlier];
}

/**
 * The ids of the stages that the student is asked for, in the order in which they are led through them.
 * @param done the ids of the stages that have passed
 */
export function listAskedStages(goals: readonly Goal[], done: readonly string[]): string[] {
  const leading = listLeadingGoals(goals);
  const closed = goals.flatMap((goal) => (leading.includes(goal) ? [] : goal.stages));
  // While work is due, a track does not bring the stages of a closed assignment back.
  const setAside = goals.some(isGoalDue) ? closed : [];

  const asked = leading.flatMap((goal) =>
    goal.assignment
      ? [...listNeededStages(goal, done), ...goal.stages]
      : goal.stages.filter((id) => !setAside.includes(id)),
  );
  return [...new Set(asked)];
}

/** An assignment is finished when it is handed in. Any other goal is when its stages have passed. */
export function isGoalFinished(goal: Goal, status: LabStatus): boolean {
  return goal.assignment?.isSettled ?? areFinished(status, goal.stages);
}

/** The goal that the student is working toward: the first unfinished one, or else the last. */
export function findCurrentGoal(goals: Goals, status: LabStatus): Goal {
  const leading = listLeadingGoals(goals);
  return leading.find((goal) => !isGoalFinished(goal, status)) ?? leading.at(-1) ?? goals[0];
}

/**
 * Lists the due assignments that a submission would complete.
 * @param unsubmitted the result of `listUnsubmittedStages`
 */
export function listCompleteGoals(goals: readonly Goal[], unsubmitted: readonly string[]): Goal[] {
  return goals.filter(
    (goal) => isGoalDue(goal) && goal.stages.every((id) => unsubmitted.includes(id)),
  );
}

/** Finds an assignment for which a submission would earn points. A complete one comes first. */
export function findGoalToSubmit(
  goals: readonly Goal[],
  status: LabStatus,
  unsubmitted: readonly string[],
): Goal | undefined {
  const isNewlyPassing = (id: string): boolean =>
    unsubmitted.includes(id) && status.stages.get(id) !== "verified";
  const earnsPartialCredit = (goal: Goal): boolean =>
    isGoalDue(goal) && goal.assignment!.hasPartialCredit && goal.stages.some(isNewlyPassing);
  return listCompleteGoals(goals, unsubmitted)[0] ?? goals.find(earnsPartialCredit);
}
