"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import type { FigureProps } from "@/lib/ui/figure/props";
import { Select } from "@/lib/ui/figure/select";
import { inspectShop } from "../figure";
import { PodDetails, PodGroups } from "./picture";
import { words } from "./words";
import figure from "@/lib/ui/figure/figure.module.css";
import layout from "@/lib/ui/figure/layout.module.css";

/** A cluster's pods by symptom or by cause. Fixing a cause heals every pod that has it. */
export default function PodsByCause({ locale }: FigureProps) {
  const [groupBy, setGroupBy] = useState<"symptom" | "cause">("cause");
  const [events, setEvents] = useState("available");
  const [fixed, setFixed] = useState<readonly string[]>([]);
  const [selected, setSelected] = useState("orders-1");
  const cards = inspectShop(events === "available", fixed);
  const broken = inspectShop(true, fixed).filter(({ cause }) => cause !== "none");
  const cause = broken.find(({ name }) => name === selected)?.cause;
  const fix = () =>
    setFixed([...fixed, ...broken.filter((pod) => pod.cause === cause).map(({ name }) => name)]);

  return (
    <FigureLayout
      split="half"
      panel={
        <>
          <div className={figure.steps}>
            <button type="button" className={figure.main} aria-disabled={!cause} onClick={fix}>
              {words.fix[locale]}
            </button>
            <button
              type="button"
              className={figure.button}
              aria-disabled={fixed.length === 0}
              onClick={() => setFixed([])}
            >
              {words.reset[locale]}
            </button>
            <span className={figure.count} role="status">
              {words.count(broken.length, cards.length)[locale]}
            </span>
          </div>
          <div className={layout.choices}>
            <Select
              label={words.groupBy[locale]}
              value={groupBy}
              options={[
                ["cause", words.cause[locale]],
                ["symptom", words.symptom[locale]],
              ]}
              onChange={(value) => setGroupBy(value as typeof groupBy)}
            />
            <Select
              label={words.events[locale]}
              value={events}
              options={[
                ["available", words.available[locale]],
                ["missing", words.missing[locale]],
              ]}
              onChange={setEvents}
            />
          </div>
          <PodDetails cards={cards} selected={selected} locale={locale} />
        </>
      }
    >
      <PodGroups
        cards={cards}
        groupBy={groupBy}
        selected={selected}
        onSelect={setSelected}
        locale={locale}
      />
    </FigureLayout>
  );
}
