import { listFinaleLabs } from "@/lib/contract/finale";
import type { Track, TrackEnding } from "@/lib/contract/track";

/** By lab, the ids of the stages that a track takes. */
export type TrackStages = Readonly<Record<string, readonly string[]>>;

/** Returns the ids of the stages of each step that takes a part of a lab. */
export function listTrackStages(track: Track | undefined, lab: string): string[][] {
  return (track?.steps ?? []).flatMap(({ kind, id, stages }) =>
    kind === "lab" && id === lab && stages ? [stages.map((stage) => stage.id)] : [],
  );
}

/** Lists the stages of the labs whose code runs in a track's ending, if the track takes only a part of them. */
export function listEndingStages(tracks: readonly Track[]): TrackStages {
  const entries = tracks.flatMap((track) =>
    listEndingLabs(track.ending).map((lab) => [lab, listTrackStages(track, lab).flat()] as const),
  );
  return Object.fromEntries(entries.filter(([, stages]) => stages.length > 0));
}

function listEndingLabs(ending: TrackEnding | undefined): string[] {
  if (ending?.kind === "finale") return listFinaleLabs(ending.id);
  return ending?.kind === "demonstration" ? [ending.id] : [];
}
