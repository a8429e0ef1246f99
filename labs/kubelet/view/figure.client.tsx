"use client";

import type { ScenarioAction } from "@/lib/sim/scenario";
import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure } from "@/lib/ui/trace-viewer/scenario-figure";
import { settled } from "@/lib/contract/settled";
import { processes, runNode } from "../figure";
import { buttons, stories } from "./figure.words";
import lens from "./lens";

const run = (actions: readonly ScenarioAction[], until: number) => runNode(actions, until, settled);

/** A node with the lab's reference solution, on which the reader creates, breaks and deletes pods. */
export default function Kubelet({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={run}
      stories={stories}
      lens={lens}
      processes={processes.filter((name) => name !== "containerd")}
      faults={["crash"]}
      buttons={buttons}
      limit={60_000}
      speed={2_000}
    />
  );
}
