"use client";

import type { ScenarioAction } from "@/lib/sim/scenario";
import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { settled } from "@/lib/contract/settled";
import { figureProcesses, runStorage } from "../figure";
import { buttons, stories } from "./figure.words";
import lens from "./lens";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runStorage(actions, until, settled);

/** The lesson's driver: the lab's reference between Kubernetes and a cloud. The reader starts, moves and stops the pod, and crashes what they like. */
export default function VolumeWay({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      processes={figureProcesses}
      faults={["crash", "cut"]}
      buttons={buttons}
      limit={10_000}
      speed={100}
    />
  );
}
