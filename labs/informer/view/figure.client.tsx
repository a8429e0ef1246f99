"use client";

import { runInformer } from "../figure";
import type { ScenarioAction } from "@/lib/sim/scenario";
import lens from "./lens";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import type { FigureProps } from "@/lib/ui/figure/props";
import { buttons, stories } from "./figure.words";
import { settled } from "@/lib/contract/settled";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runInformer(actions, until, settled);

/** The lesson's informer: the lab's reference solution and an API server, which the reader writes to, disconnects and compacts. */
export default function Informer({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      tallPicture
      processes={["apiserver", "informer"]}
      faults={["crash", "cut"]}
      buttons={buttons}
      limit={20_000}
      speed={500}
    />
  );
}
