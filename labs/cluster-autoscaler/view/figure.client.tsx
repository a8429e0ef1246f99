"use client";

import { useMemo, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import shared from "@/lib/ui/figure/figure.module.css";
import { LabeledRange } from "@/lib/ui/figure/labeled-range";
import type { FigureProps } from "@/lib/ui/figure/props";
import { Select } from "@/lib/ui/figure/select";
import { runStory, storyMinutes, type ExpanderName, type Story } from "../figure";
import { newsOf } from "./news";
import { Nodes } from "./nodes";
import { nodeWords } from "./words";
import styles from "./nodes.module.css";

const expanders = [
  ["leastWaste", "least-waste"],
  ["leastNodes", "least-nodes"],
];

/** Nodes coming and going, one change at a time. */
export default function ClusterAutoscalerFigure({ locale }: FigureProps) {
  const words = nodeWords[locale];
  const [story, setStory] = useState<Story>("rush");
  const [expander, setExpander] = useState<ExpanderName>("leastWaste");
  const [minute, setMinute] = useState(2);
  const frames = useMemo(() => runStory(story, expander), [story, expander]);
  const index = frames.findLastIndex((frame) => frame.minute <= minute);
  const previous = frames[index - 1];
  const frame = frames[index]!;
  const next = frames[index + 1];

  return (
    <FigureLayout
      panel={
        <>
          <div className={shared.steps}>
            <button
              type="button"
              className={shared.button}
              data-go="back"
              aria-disabled={!previous}
              onClick={() => setMinute(previous?.minute ?? minute)}
            >
              {words.previous}
            </button>
            <button
              type="button"
              className={shared.main}
              data-go="next"
              aria-disabled={!next}
              onClick={() => setMinute(next?.minute ?? minute)}
            >
              {words.next}
            </button>
          </div>
          <p className={shared.news} role="status">
            {newsOf(previous ?? frame, frame, locale)}
          </p>
          <fieldset className={styles.controls}>
            <legend>{words.settings}</legend>
            <Select
              label={words.story}
              value={story}
              options={Object.entries(words.stories)}
              onChange={(value) => setStory(value as Story)}
            />
            <Select
              label={words.expander}
              value={expander}
              options={expanders}
              onChange={(value) => setExpander(value as ExpanderName)}
            />
            <LabeledRange
              label={words.time}
              value={minute}
              text={words.minutes(minute)}
              min={0}
              max={storyMinutes}
              step={1}
              onChange={setMinute}
            />
          </fieldset>
        </>
      }
    >
      <Nodes frame={frame} locale={locale} />
    </FigureLayout>
  );
}
