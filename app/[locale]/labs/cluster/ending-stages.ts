import { listFinaleLabs } from "@/lib/contract/finale";
import type { Track, TrackEnding } from "@/lib/contract/track";

/** By lab, one list of stage ids for each track that takes a part of it. */
export type TrackStages = Readonly<Record<string, readonly (readonly string[])[]>>;

/** Returns the ids of the stages of each step that takes a part of a lab. */
export function listTrackStages(track: Track | undefined, lab: string): string[][] {
  return (track?.steps ?? []).flatMap(({ kind, id, stages }) =>
    kind === "lab" && id === lab && stages ? [stages.map((stage) => stage.id)] : [],
  );
}

/** Lists the stages of the labs whose code runs in a track's ending, if the track takes only a part of them. */
export function listEndingStages(tracks: readonly Track[]): TrackStages {
  const byLab: Record<string, string[][]> = {};
  for (const track of tracks) {
    for (const lab of listEndingLabs(track.ending)) {
      const stages = listTrackStages(track, lab).flat();
      if (stages.length > 0) byLab[lab] = [...(byLab[lab] ?? []), stages];
    }
  }
  return byLab;
}

function listEndingLabs(ending: TrackEnding | undefined): string[] {
  if (ending?.kind === "finale") return listFinaleLabs(ending.id);
  return ending?.kind === "demonstration" ? [ending.id] : [];
}
