"use client";

import type { ScenarioAction } from "@/lib/sim/scenario";
import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { settled } from "@/lib/contract/settled";
import { figureProcesses, runElection } from "../figure";
import { buttons, stories } from "./figure.words";
import lens from "./lens";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runElection(actions, until, settled);

/** The lesson's three controller managers: the lab's reference, which the reader may crash, freeze, cut off, stop, and give a fast clock. */
export default function LeaderLease({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      processes={figureProcesses}
      buttons={buttons}
      limit={60_000}
      speed={2_000}
    />
  );
}
