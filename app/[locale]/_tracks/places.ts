import type { Track, TrackStep } from "@/lib/contract/track";

export interface TrackPlace {
  readonly track: Track;
  readonly step: TrackStep;
  readonly next: TrackStep | undefined;
}

/** Each place where a track has this lesson, lab or mission. A lab's stages may be in several. */
export function placesInTracks(
  tracks: readonly Track[],
  kind: TrackStep["kind"],
  id: string,
): TrackPlace[] {
  return tracks.flatMap((track) =>
    track.steps.flatMap((step, index) =>
      step.kind === kind && step.id === id ? [{ track, step, next: track.steps[index + 1] }] : [],
    ),
  );
}
