"use client";

import { runWatchCache } from "../figure";
import type { ScenarioAction } from "@/lib/sim/scenario";
import lens from "./lens";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import type { FigureProps } from "@/lib/ui/figure/props";
import { settled } from "@/lib/contract/settled";
import { buttons, stories } from "./figure.words";

const run = (actions: readonly ScenarioAction[], until: number) =>
  runWatchCache(actions, until, settled);

/** The lesson's watch cache: the lab's reference solution between an etcd and two clients, which the reader sends away and calls back. */
export default function WatchCache({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      tallPicture
      processes={["etcd", "apiserver"]}
      faults={["crash", "cut"]}
      buttons={buttons}
      limit={20_000}
      speed={500}
    />
  );
}
