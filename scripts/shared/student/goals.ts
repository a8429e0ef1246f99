/** The student's goals in a lab. A lab's folder keeps them, because `test` works offline. */
import path from "node:path";
import { type Goals, listLabGoal } from "@/lib/contract/goal";
import type { LabManifest } from "@/lib/contract/lab";
import { readText, writeWhole } from "@/lib/files";
import { goalsFile } from "@/lib/student-folder/lab-files";
import { Refusal } from "./messages";
import { ask, type Login } from "./site";

/** Asks the site for the goals, and stores them in the folder. */
export async function updateGoals(account: Login, folder: string, lab: string): Promise<void> {
  try {
    const { goals } = await ask<{ goals?: Goals }>(
      account,
      `/api/goals/${encodeURIComponent(lab)}`,
    );
    if (goals) writeWhole(path.join(folder, goalsFile), JSON.stringify(goals));
  } catch (error) {
    // A site before release 1.4 has no such route. After an outage, the stored goals still apply.
    if (!(error instanceof Refusal)) throw error;
  }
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
