import { CircleHelp, ClockAlert, Cog, Database, MoveRight, UserRound } from "lucide";
import { useCallback, useId, useState, type CSSProperties, type ReactNode } from "react";
import { Icon } from "@/lib/ui/primitives/icon";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import type { Step } from "@/cluster/tools/why/explanation";
import { outcomeOf, toneOf } from "./captions";
import styles from "./chart.module.css";
import { layOut } from "./lanes";
import { whenOf, type Chain } from "./step-item";
import { pictureWords } from "./words";

const laneIcons = { person: UserRound, process: Cog, cluster: Database, unknown: CircleHelp };

/** The width of a time label, in rem. */
const timeWidth = 4;

const isStale = ({ seen }: Step): boolean => seen.some(({ newerVersion }) => newerVersion);

/** The components as lanes, with time from left to right. It repeats the list, so a screen reader skips it. */
export function Chart({ chain }: { readonly chain: Chain }): ReactNode {
  const { explanation, question, isHistory, locale } = chain;
  const words = pictureWords[locale];
  const tipId = useId();
  const [widthInRem, setWidthInRem] = useState<number>();
  const [hovered, hover] = useState<number>();

  const measure = useCallback((element: HTMLDivElement) => {
    const read = (): void =>
      setWidthInRem(
        (element.clientWidth - 1) / parseFloat(getComputedStyle(document.documentElement).fontSize),
      );
    const observer = new ResizeObserver(read);
    observer.observe(element);
    read();
    return () => observer.disconnect();
  }, []);

  const { steps } = explanation;
  const { lanes, stations, arrows, hasCaptions, station, columnWidth, laneHeight } = layOut(
    steps,
    widthInRem ?? 0,
  );
  const width = steps.length * columnWidth;
  const height = lanes.length * laneHeight;
  const active = hovered ?? chain.selected;
  const columnsPerTimeLabel = Math.ceil(timeWidth / columnWidth);
  const sizes = {
    "--lane": `${laneHeight}rem`,
    "--station-width": `${station.width}rem`,
    "--station-height": `${station.height}rem`,
  } as CSSProperties;

  return (
    <div className={styles.chart} style={sizes} data-captions={hasCaptions}>
      <div aria-hidden className={styles.names}>
        {lanes.map(({ key, kind, name }) => (
          <div key={key} data-kind={kind}>
            <Icon of={laneIcons[kind]} size={15} /> <span>{name[locale]}</span>
          </div>
        ))}
      </div>
      <Scrollable ref={measure} label={words.chart} className={styles.scroller}>
        <div
          aria-hidden
          className={styles.plot}
          style={{ inlineSize: `${width}rem`, blockSize: `${height}rem` }}
        >
          <svg
            viewBox={`0 0 ${width} ${height}`}
            style={{ inlineSize: `${width}rem`, blockSize: `${height}rem` }}
          >
            <marker
              id={tipId}
              viewBox="0 0 6 6"
              refX="5.5"
              refY="3"
              markerWidth="4.5"
              markerHeight="4.5"
              orient="auto"
            >
              <path d="M0 0 6 3 0 6z" />
            </marker>
            {arrows.map(({ from, to, points }) => (
              <polyline
                key={`${from} ${to}`}
                points={points.join(" ")}
                markerEnd={`url(#${tipId})`}
                data-faint={active !== undefined && active !== from && active !== to}
                data-unknown={steps[from - 1]?.kind === "unknown"}
              />
            ))}
          </svg>
          {stations.map(({ step, x, y }, column) => {
            const tone = toneOf(step, explanation, question);
            const subject = isHistory && step.wrote ? `v${step.wrote.version}` : step.object?.kind;
            return (
              <div key={step.number} style={{ "--order": column / steps.length } as CSSProperties}>
                <button
                  type="button"
                  tabIndex={-1}
                  className={styles.station}
                  style={{ left: `${x}rem`, top: `${y}rem` }}
                  title={step.text[locale].replaceAll("`", "")}
                  data-tone={tone}
                  data-selected={step.number === chain.selected}
                  onPointerEnter={() => hover(step.number)}
                  onPointerLeave={() => hover(undefined)}
                  onClick={() => chain.goTo(step.number)}
                >
                  <b>{step.number}</b>
                  {hasCaptions && (
                    <span className={styles.caption}>
                      {subject && <small translate="no">{subject}</small>}
                      <span>{outcomeOf(step, tone, locale)}</span>
                    </span>
                  )}
                  {isStale(step) && <Icon of={ClockAlert} size={16} className={styles.stale} />}
                </button>
                {column % columnsPerTimeLabel === 0 &&
                  (column === 0 || column + columnsPerTimeLabel <= steps.length) && (
                    <span
                      className={styles.time}
                      style={{ left: `${Math.max(x, timeWidth / 2)}rem` }}
                    >
                      {whenOf(step, chain)}
                    </span>
                  )}
              </div>
            );
          })}
        </div>
      </Scrollable>
      <p aria-hidden className={styles.legend}>
        {arrows.length > 0 && (
          <span>
            <Icon of={MoveRight} size={16} /> {words.legend.cause}
          </span>
        )}
        {steps.some(isStale) && (
          <span data-stale>
            <Icon of={ClockAlert} size={14} /> {words.legend.stale}
          </span>
        )}
      </p>
    </div>
  );
}
