import type { Viewer } from "@/lib/auth/viewer";
import { listFinaleLabs, type FinaleId } from "@/lib/contract/finale";
import type { Goal } from "@/lib/contract/goal";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { readKit } from "@/lib/site/lab-kit";
import { findOfferedLab } from "@/lib/site/labs";
import { writeProjectLab } from "@/lib/student-folder/project-lab";
import { listTrackStages } from "../ending-stages";
import { listFinaleTracks, listNeededStages } from "./finale-track";

const listLabs = (track: Track | undefined): string[] =>
  (track?.steps ?? []).flatMap(({ kind, id }) => (kind === "lab" ? id : []));

/** By lab of a finale and of its tracks, the folder that `reconcile get` would write for this viewer. */
export async function listFolders(
  viewer: Viewer | null,
  finale: FinaleId,
  locale: Locale,
): Promise<Record<string, SourceFiles>> {
  const tracks = await listFinaleTracks(finale, locale);
  const ids = new Set([...tracks.flatMap(listLabs), ...listFinaleLabs(finale)]);
  const labs = await Promise.all([...ids].map((id) => findOfferedLab(id, locale)));
  const folders = labs
    .filter((lab) => lab !== null)
    .map(async (lab) => [lab.id, await writeFolder(viewer, lab, tracks[0], locale)] as const);
  return Object.fromEntries(await Promise.all(folders));
}

async function writeFolder(
  viewer: Viewer | null,
  lab: LabManifest,
  track: Track | undefined,
  locale: Locale,
): Promise<SourceFiles> {
  const isOnTrack = listLabs(track).includes(lab.id);
  const steps = isOnTrack ? listTrackStages(track, lab.id) : [listNeededStages(lab, track)];
  const goals = steps
    .filter((stages) => stages.length < lab.groups.length)
    .map((stages): Goal => ({ kind: "track", stages }));

  return writeProjectLab(await readKit(viewer, lab, locale), goals);
}
