import { listFinaleLabs, type FinaleId } from "@/lib/contract/finale";
import type { Goal } from "@/lib/contract/goal";
import type { SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import { readPublicKit } from "@/lib/site/lab-kit";
import { findOfferedLab } from "@/lib/site/labs";
import { writeProjectLab } from "@/lib/student-folder/project-lab";
import { listTrackStages } from "../ending-stages";
import { listFinaleTracks, listNeededStages } from "./finale-track";

/** By lab, the folder that `reconcile get` would write, for a finale's download. It is public, like the labs' pages. */
export async function listFolders(
  finale: FinaleId,
  locale: Locale,
): Promise<Record<string, SourceFiles>> {
  const labs = await Promise.all(listFinaleLabs(finale).map((id) => findOfferedLab(id, locale)));
  const [track] = await listFinaleTracks(finale, locale);
  const folders = labs
    .filter((lab) => lab !== null)
    .map(async (lab) => {
      const kit = await readPublicKit(lab, locale);
      const isOnTrack = track?.steps.some(({ kind, id }) => kind === "lab" && id === lab.id);
      const steps = isOnTrack ? listTrackStages(track, lab.id) : [listNeededStages(lab, track)];
      const goals = steps
        .filter((stages) => stages.length < lab.groups.length)
        .map((stages): Goal => ({ kind: "track", stages }));
      return [lab.id, writeProjectLab(kit, goals, locale)] as const;
    });
  return Object.fromEntries(await Promise.all(folders));
}
