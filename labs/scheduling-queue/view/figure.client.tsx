"use client";

import { runQueue } from "../figure";
import type { ScenarioAction } from "@/lib/sim/scenario";
import lens from "./lens";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import type { FigureProps } from "@/lib/ui/figure/props";
import { buttons, stories } from "./figure.words";
import { settled } from "@/lib/contract/settled";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runQueue(actions, until, settled);

/** The lesson's queues: the lab's reference in a small scheduler, to which the reader sends pods, nodes and failures. */
export default function SchedulingQueue({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      faults={[]}
      buttons={buttons}
      limit={30_000}
      speed={1_000}
    />
  );
}
