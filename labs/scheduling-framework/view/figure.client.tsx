"use client";

import { runFramework } from "../figure";
import type { ScenarioAction } from "@/lib/sim/scenario";
import lens from "./lens";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import type { FigureProps } from "@/lib/ui/figure/props";
import { buttons, stories } from "./figure.words";
import { settled } from "@/lib/contract/settled";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runFramework(actions, until, settled);

/** The lesson's framework: the lab's reference with a few plugins, whose answers depend on the pod that the reader creates. */
export default function SchedulingFramework({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      tallPicture
      faults={[]}
      buttons={buttons}
      limit={30_000}
      speed={500}
    />
  );
}
