/** The student's goals in a lab. A lab's folder keeps them, because `test` works offline. */
import path from "node:path";
import { type Goal, type Goals, listLabGoal } from "@/lib/contract/goal";
import type { LabManifest } from "@/lib/contract/lab";
import { readText, writeFileAtomic } from "@/lib/files";
import { goalsFile } from "@/lib/student-folder/lab-files";
import { Refusal } from "./messages";
import { ask, type Login } from "./site";

/** Asks the site for the goals, and stores them in the folder. Returns whether the site has responded. */
export async function updateGoals(account: Login, folder: string, lab: string): Promise<boolean> {
  try {
    const { goals } = await ask<{ goals: Goals }>(account, `/api/goals/${encodeURIComponent(lab)}`);
    writeFileAtomic(path.join(folder, goalsFile), JSON.stringify(goals));
    return true;
  } catch (error) {
    // After an outage, the stored goals still apply.
    if (!(error instanceof Refusal)) throw error;
    return false;
  }
}

/** The goals with the points that the student has now, or with none if the site does not tell. */
export async function fetchGoals(account: Login, folder: string, lab: LabManifest): Promise<Goals> {
  const isCurrent = await updateGoals(account, folder, lab.id);
  const goals = readGoals(folder, lab);
  if (isCurrent) return goals;
  const [first, ...others] = goals;
  return [removePoints(first), ...others.map(removePoints)];
}

function removePoints({ assignment, ...goal }: Goal): Goal {
  return { ...goal, assignment: assignment && { ...assignment, points: undefined } };
}

/** The goal is the whole lab if the folder has no goals, or if they don't fit its version of the lab. */
export function readGoals(folder: string, lab: Pick<LabManifest, "groups">): Goals {
  const ids = lab.groups.map(({ id }) => id);
  try {
    const goals = JSON.parse(readText(path.join(folder, goalsFile)) ?? "") as Goals;
    const fits =
      goals.length > 0 && goals.every(({ stages }) => stages.every((id) => ids.includes(id)));
    return fits ? goals : listLabGoal(ids);
  } catch {
    return listLabGoal(ids);
  }
}
