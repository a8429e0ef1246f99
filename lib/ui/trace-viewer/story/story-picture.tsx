import { type ReactNode, useId } from "react";
import type { Locale } from "@/lib/i18n/locales";
import type { TraceLens } from "../lens";
import { nameProcess } from "../words/name-fields";
import type { Line } from "./line";
import styles from "./story.module.css";

interface Props {
  readonly lines: readonly Line[];
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
}

/** The height of a lane, and the distance from its middle at which an arrow ends, in em. */
const laneHeight = 1.35;
const markRadius = 0.7;

/**
 * A story's events on the lanes of their processes, evenly spaced and numbered as in the list. The
 * list says all of this in words, so a screen reader skips the picture.
 */
export function StoryPicture({ lines, locale, lens }: Props): ReactNode {
  const arrowhead = useId();
  const lanes = listLanes(lines);
  // The list already shows an order of events in one process.
  if (lanes.length < 2) return null;

  const middleOf = (process: string): number => (lanes.indexOf(process) + 0.5) * laneHeight;
  const xOf = (column: number): string => `${(100 * (column + 0.6)) / lines.length}%`;

  function drawArrows({ message, process }: Line, column: number): ReactNode {
    if (!message) return null;
    const { from, to } = message;
    if (from === to) return null;

    const isSent = process === from;
    const direction = Math.sign(middleOf(to) - middleOf(from));
    const end = middleOf(to) - (isSent ? 0 : direction * markRadius);
    return (
      <line
        key={column}
        className={styles.arrow}
        x1={xOf(isSent ? column : column - 0.45)}
        y1={`${middleOf(from)}em`}
        x2={xOf(isSent ? column + 0.35 : column - 0.05)}
        y2={`${end}em`}
        markerEnd={`url(#${arrowhead})`}
      />
    );
  }

  return (
    <div className={styles.picture} aria-hidden>
      <div className={styles.names} style={{ lineHeight: laneHeight }}>
        {lanes.map((process) => (
          <div key={process}>{nameProcess(process, locale, lens)}</div>
        ))}
      </div>
      <svg width="100%" height={`${lanes.length * laneHeight}em`}>
        <marker
          id={arrowhead}
          viewBox="0 0 6 6"
          refX={6}
          refY={3}
          markerWidth={5}
          markerHeight={5}
          orient="auto"
        >
          <path d="M0 0 L6 3 L0 6 Z" className={styles.arrowhead} />
        </marker>
        {lanes.map((process) => {
          const y = `${middleOf(process)}em`;
          return <line key={process} className={styles.lane} x1={0} x2="100%" y1={y} y2={y} />;
        })}
        {lines.map(drawArrows)}
        {lines.map(({ process, tone }, column) => (
          <svg
            key={column}
            x={xOf(column)}
            y={`${middleOf(process)}em`}
            className={styles.mark}
            data-tone={tone}
          >
            <rect
              x="-0.65em"
              y="-0.65em"
              width="1.3em"
              height="1.3em"
              rx={tone === "fault" ? 0 : "0.65em"}
            />
            <text>{column + 1}</text>
          </svg>
        ))}
      </svg>
    </div>
  );
}

function listLanes(lines: readonly Line[]): string[] {
  const names = lines.flatMap(({ process, message }) =>
    message ? [process, message.from, message.to] : [process],
  );
  return [...new Set(names)].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}
