"use client";

import { runResync } from "../figure";
import type { ScenarioAction } from "@/lib/sim/scenario";
import lens from "../../informer/view/lens";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import type { FigureProps } from "@/lib/ui/figure/props";
import { buttons } from "../../informer/view/figure.words";
import { stories } from "./figure.words";
import { settled } from "@/lib/contract/settled";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runResync(actions, until, settled);

/** The lesson's shared informer: the lab's reference solution, with handlers of three resync periods. */
export default function Resync({ locale }: FigureProps) {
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
