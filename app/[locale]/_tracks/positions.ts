import type { Track, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";

/** A place of a lesson, lab, mission or exercise on a track. */
export interface Position {
  readonly track: string;
  readonly title: string;
  readonly href: string;
  /** The step's number, from 1. */
  readonly number: number;
  /** "Step 4 of 17" */
  readonly label: string;
  /** "stages 1–4", if the step is a part of a lab. */
  readonly stages?: string;
}

/** Every place on every track. A track may have several steps in one lab. */
export function positionsOf(
  tracks: readonly Track[],
  { kind, id }: Pick<TrackStep, "kind" | "id">,
  locale: Locale,
): Position[] {
  const text = messages[locale];
  return tracks.flatMap((track) =>
    track.steps.flatMap((step, index) => {
      if (step.kind !== kind || step.id !== id) return [];
      return {
        track: track.id,
        title: track.title,
        href: `/${locale}/tracks/${track.id}`,
        number: index + 1,
        label: text.position(index + 1, track.steps.length),
        ...(step.stages && { stages: text.stages(step.stages.map(({ number }) => number)) }),
      };
    }),
  );
}

/** The ids of the tracks that take no stage of this lab, or lack the given stage. */
export function tracksWithoutLab(tracks: readonly Track[], lab: string, stage?: string): string[] {
  const hasStage = ({ stages }: TrackStep): boolean =>
    !stage || !stages || stages.some(({ id }) => id === stage);
  const hasLab = ({ steps }: Track) =>
    steps.some((step) => step.kind === "lab" && step.id === lab && hasStage(step));
  return tracks.filter((track) => !hasLab(track)).map(({ id }) => id);
}
