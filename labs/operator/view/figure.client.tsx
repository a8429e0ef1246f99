"use client";

import type { ScenarioAction } from "@/lib/sim/scenario";
import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { settled } from "@/lib/contract/settled";
import { figureProcesses, runOperator } from "../figure";
import { buttons, stories } from "./figure.words";
import lens from "./lens";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runOperator(actions, until, settled);

/** The lesson's operator: the lab's reference with an etcd of three members. The reader takes away pods, disks and the operator itself. */
export default function OperatorAtWork({ locale }: FigureProps) {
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
      speed={250}
    />
  );
}
