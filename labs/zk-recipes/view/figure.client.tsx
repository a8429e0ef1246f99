"use client";

import type { ScenarioAction } from "@/lib/sim/scenario";
import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { settled } from "@/lib/contract/settled";
import { figureClients, runLock } from "../figure";
import { buttons, stories } from "./figure.words";
import lens from "./lens";

const run = (actions: readonly ScenarioAction[], until: number) => runLock(actions, until, settled);

/** Two clients, a lock from the lab's reference, and the storage that it protects. The reader cuts them off, pauses them, and opens or closes the fence. */
export default function FencedLock({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      processes={figureClients}
      faults={["pause", "crash"]}
      buttons={buttons}
      limit={40_000}
      speed={2_000}
    />
  );
}
