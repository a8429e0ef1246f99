"use client";
import type { ReactNode } from "react";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import type { Position } from "../../_tracks/positions";
import { TrackPosition } from "../../_tracks/track-position";
import styles from "./lab.module.css";

interface Props {
  readonly positions: readonly Position[];
  /** The id of the reader's track. */
  readonly track: string;
  /** The number of the step in this lab that the reader is at. */
  readonly step: number | undefined;
}

/** The lab's step on the reader's track. If a track has several steps in the lab, only the browser knows which one applies. */
export function LabPosition({ positions, track, step }: Props): ReactNode {
  if (useHydrated()) {
    const currentPositions = positions.filter(
      (each) => each.track === track && each.number === step,
    );
    return <TrackPosition positions={currentPositions} isCompact />;
  }
  const byTrack = [...new Set(positions.map((each) => each.track))].map((id) =>
    positions.filter((each) => each.track === id),
  );
  const certain = byTrack.flatMap((trackPositions) =>
    trackPositions.length === 1 ? trackPositions : [],
  );
  const uncertain = byTrack.flatMap((trackPositions) =>
    trackPositions.length > 1 ? trackPositions.slice(-1) : [],
  );
  return (
    <>
      <TrackPosition positions={certain} isCompact />
      <div className={styles.pendingPosition}>
        <TrackPosition positions={uncertain} isCompact />
      </div>
    </>
  );
}
