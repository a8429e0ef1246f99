"use client";
import { useState, type ReactNode } from "react";
import { FinalePage } from "@/cluster/ui/finale/finale-page";
import type { FinaleOutline } from "@/cluster/ui/finale/outlines";
import type { EndedTrack } from "@/cluster/ui/finale/services";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { useReader } from "@/lib/progress/client/use-reader";
import { linkToLab } from "./finale-lab";
import { createFinaleServices } from "./finale-services.client";
import type { FinaleSetup } from "./finale-setup";

interface Props {
  readonly outline: FinaleOutline;
  readonly setup: FinaleSetup;
  /** A reader who follows none of these gets the first. */
  readonly tracks: readonly EndedTrack[];
  readonly freeCluster: string | undefined;
}

export function OwnFinale({ setup, tracks, ...page }: Props): ReactNode {
  const reader = useReader();
  const chosen = useChosenTrack();
  const [services] = useState(() => createFinaleServices(setup));

  const track = tracks.find(({ id }) => id === chosen) ?? tracks[0];
  const labs = setup.labs.map((lab) => {
    const isOptional = track !== undefined && !track.labs.includes(lab.id);
    return [lab.id, { ...linkToLab(lab, reader, setup.locale), isOptional }];
  });
  return (
    <FinalePage
      {...page}
      locale={setup.locale}
      track={track}
      services={services}
      labs={Object.fromEntries(labs)}
    />
  );
}
