"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import type { FigureProps } from "@/lib/ui/figure/props";
import { useOutcome } from "@/lib/ui/figure/use-outcome";
import { settled } from "@/lib/contract/settled";
import { admitFigure } from "../figure";
import { strings as allStrings } from "./figure.words";
import { Choices } from "./choices";
import type { Choice, HookChoice } from "./types";
import { Way } from "./way";

const up: HookChoice = { behaviour: "up", failurePolicy: "Fail" };
const first: Choice = {
  hooks: { mirror: up, sidecar: up, "mirrored-only": up, "small-pods": up },
  reinvocationPolicy: "Never",
};
const admit = (choice: Choice) => admitFigure(choice, settled);

/** A pod's way through the admission chain, whose webhooks the reader breaks. */
export default function AdmissionFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [choice, setChoice] = useState(first);
  const shown = useOutcome(admit, choice);
  if (shown === undefined) return null;
  return (
    <FigureLayout panel={<Choices strings={strings} choice={choice} onChange={setChoice} />}>
      <Way strings={strings} choice={shown.input} outcome={shown.result} />
    </FigureLayout>
  );
}
