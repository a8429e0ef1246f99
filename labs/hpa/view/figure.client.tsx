"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { LabeledRange } from "@/lib/ui/figure/labeled-range";
import type { FigureProps } from "@/lib/ui/figure/props";
import { Select } from "@/lib/ui/figure/select";
import { costOf, runTraffic, type Load } from "../figure";
import { Chart, Legend, topOf } from "./chart";
import { hpaWords } from "./words";
import styles from "./hpa.module.css";

/** The same traffic twice: without a stabilization window, and with the reader's. */
export default function HpaFigure({ locale }: FigureProps) {
  const words = hpaWords[locale];
  const [load, setLoad] = useState<Load>("bursts");
  const [target, setTarget] = useState(50);
  const [seconds, setSeconds] = useState(300);
  const runs = [
    { title: words.eager, samples: runTraffic(load, target, 0) },
    { title: words.stabilized(seconds), samples: runTraffic(load, target, seconds) },
  ];
  const top = topOf(runs.flatMap(({ samples }) => samples));

  return (
    <FigureLayout
      panel={
        <fieldset className={styles.controls}>
          <legend>{words.settings}</legend>
          <Select
            label={words.load}
            value={load}
            options={Object.entries(words.loads)}
            onChange={(value) => setLoad(value as Load)}
          />
          <LabeledRange
            label={words.target}
            value={target}
            text={`${target}%`}
            min={30}
            max={90}
            step={10}
            onChange={setTarget}
          />
          <LabeledRange
            label={words.window}
            value={seconds}
            text={`${seconds} s`}
            min={30}
            max={600}
            step={30}
            onChange={setSeconds}
          />
        </fieldset>
      }
    >
      {runs.map(({ title, samples }, i) => (
        <div key={i}>
          <div className={styles.heading} role="status">
            <strong>{title}</strong>
            <span>{words.cost(costOf(samples))}</span>
          </div>
          <Chart samples={samples} top={top} locale={locale} />
        </div>
      ))}
      <Legend locale={locale} />
    </FigureLayout>
  );
}
