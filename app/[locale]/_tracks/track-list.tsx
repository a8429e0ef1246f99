import type { ReactNode } from "react";
import type { Track } from "@/lib/contract/track";
import { TrackCard, TrackCards } from "@/lib/ui/tracks/track-cards";
import type { StudyPlan } from "../_progress/next-step";
import { TrackHours, TrackMark } from "./track-marks.client";

interface Props {
  /** It comes from `planWithFormerSteps`. */
  readonly plan: StudyPlan;
  readonly tracks: readonly Track[];
}

/** The cards of tracks, each with the reader's status and hours. */
export function TrackList({ plan, tracks }: Props): ReactNode {
  return (
    <TrackCards>
      {tracks.map((track) => (
        <TrackCard
          key={track.id}
          locale={plan.locale}
          track={track}
          mark={<TrackMark plan={plan} id={track.id} />}
          hours={<TrackHours plan={plan} id={track.id} />}
        />
      ))}
    </TrackCards>
  );
}
