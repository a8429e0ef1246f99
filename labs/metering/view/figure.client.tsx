"use client";

import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { runBilling } from "../figure";
import lens from "./lens";
import { stories } from "./figure.words";

/** An agent and a meter, which the reader can crash, freeze or cut off. */
export default function MeteringFigure({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={runBilling}
      stories={stories}
      lens={lens}
      limit={3_000}
      speed={200}
    />
  );
}
