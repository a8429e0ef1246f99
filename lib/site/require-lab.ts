import type { SourceFiles } from "@/lib/contract/report";
import type { SubmittableLab } from "@/lib/progress/submissions";
import { findMission, withPartsSent } from "./missions";
import { findLab } from "./labs";
import type { LabManifest } from "@/lib/contract/lab";
import { Problem } from "@/lib/i18n/problem";

/** The lab that a request names; throws `unknown-lab`. */
export async function requireLab(id: string): Promise<LabManifest> {
  const lab = await findLab(id);
  if (!lab) throw new Problem("unknown-lab");
  return lab;
}

/** The lab or mission that these files are submitted for; throws `unknown-lab`. */
export async function requireSubmittable(id: string, files: SourceFiles): Promise<SubmittableLab> {
  const mission = await findMission(id);
  return mission ? withPartsSent(mission, files) : requireLab(id);
}
