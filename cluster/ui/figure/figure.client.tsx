"use client";

import { runCluster } from "@/cluster/stress-tests/informer-figure";
import { scenarioProcesses } from "@/cluster/stress-tests/missed-deletions";
import type { ScenarioAction } from "@/lib/sim/scenario";
import lens from "./lens";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import type { FigureProps } from "@/lib/ui/figure/props";
import { buttons, stories } from "./figure.words";
import { settled } from "@/lib/contract/settled";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runCluster(actions, until, settled);

/** A control plane of the labs' references, with a right and a wrong informer in it. */
export default function InformerInCluster({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      processes={scenarioProcesses}
      faults={["crash", "cut"]}
      buttons={buttons}
      limit={20_000}
      speed={500}
    />
  );
}
