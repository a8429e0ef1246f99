import { Problem } from "@/lib/i18n/problem";
import { findChosenBreakIt } from "../break-it";
import { findLab, isRefusedLab } from "../labs";
import { missionOf } from "../missions";
import { gradableBreakIt } from "./break-it";
import type { Gradable } from "./gradable";
import { gradableLab } from "./lab";
import { gradableMission } from "./mission";

/** The lab, mission or exercise that submissions store under this id. */
export async function findGradable(id: string): Promise<Gradable | undefined> {
  const mission = await missionOf(id);
  // An exam submits its tasks through its own route.
  if (mission?.examOnly) {
    return {
      ...(await gradableMission(mission)),
      admit: () => Promise.reject(new Problem("unknown-lab")),
    };
  }
  if (mission) return gradableMission(mission);
  const lab = await findLab(id);
  if (lab) return isRefusedLab(id) ? undefined : gradableLab(lab);
  const chosen = await findChosenBreakIt(id);
  return chosen && gradableBreakIt(chosen);
}

/** @throws Problem `unknown-lab` */
export async function requireGradable(id: string): Promise<Gradable> {
  const found = await findGradable(id);
  if (!found) throw new Problem("unknown-lab");
  return found;
}
