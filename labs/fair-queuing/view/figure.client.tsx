"use client";

import type { ScenarioAction } from "@/lib/sim/scenario";
import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { settled } from "@/lib/contract/settled";
import { runQueues } from "../figure";
import { buttons, stories } from "./figure.words";
import lens from "./lens";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runQueues(actions, until, settled);

/** The lesson's queues: the lab's reference, with an elephant and three mice that the reader lets send requests. */
export default function ElephantAndMice({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      tallPicture
      processes={[]}
      faults={[]}
      buttons={buttons}
      limit={3_000}
      speed={20}
    />
  );
}
