import { useMemo, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import {
  commandMarks,
  faultSpans,
  healthColumns,
  type Axis,
} from "@/cluster/session/timeline/marks";
import { momentAt, type Moment, type TimelineHistory } from "@/cluster/session/timeline/history";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { faultText } from "./describe";
import styles from "./track.module.css";

interface Props {
  readonly past: TimelineHistory;
  readonly axis: Axis;
  readonly locale: Locale;
  /** Undefined in the present. */
  readonly moment: Moment | undefined;
  /** The time at which the run left the one that it branched from. */
  readonly fork?: number | undefined;
  readonly showsFaults: boolean;
  readonly slider: { readonly label: string; readonly text: string; readonly describedBy?: string };
  /** Gets undefined for the present. @param at the time that was pointed at, which may be after the run's end */
  readonly onSelect: (moment: Moment | undefined, at?: number) => void;
  readonly onHover?: (moment: Moment | undefined) => void;
}

/** The pointer snaps to a command that is within so many pixels. */
const snapDistance = 8;
/** The slider's value is constant in the present, so that a screen reader does not announce the running clock. */
const sliderSteps = 1_000;

/** The moment just before the next command in a direction. Undefined if there is none. */
export function besideCommand(
  past: TimelineHistory,
  moment: Moment | undefined,
  direction: 1 | -1,
): Moment | undefined {
  const { moments } = past;
  const place = moment ? moments.indexOf(moment) : moments.length;
  const stops = commandMarks(past).flatMap(({ before }) => before ?? []);
  return direction > 0
    ? stops.find((one) => moments.indexOf(one) > place)
    : stops.findLast((one) => moments.indexOf(one) < place);
}

/** One run from left to right: commands on top, health in the middle, and faults below. It is a slider too. */
export function Track(props: Props): ReactNode {
  const { past, axis, locale, moment, fork, showsFaults, slider, onSelect, onHover } = props;
  const { start, length, columns } = axis;
  const { moments } = past;
  const [isDragging, setDragging] = useState(false);
  const [commands, faults, health] = useMemo(
    () =>
      [
        commandMarks(past),
        faultSpans(past),
        healthColumns(past, { start, length, columns }),
      ] as const,
    [past, start, length, columns],
  );
  const highest = Math.max(1, ...health.map(({ good, bad }) => good + bad));
  // Pods are drawn by their number. Traffic is drawn as shares, since a column's count only depends on timing.
  const height = (count: number, all: number): string =>
    `${(100 * count) / (moments[0]?.traffic ? all || 1 : highest)}%`;
  const end = moments.at(-1)?.at ?? start;
  const share = (at: number): number => Math.min(1, Math.max(0, (at - start) / length));
  const left = (at: number): { left: string } => ({ left: `${100 * share(at)}%` });

  function pointedAt({ currentTarget, clientX }: PointerEvent): [Moment | undefined, number] {
    const box = currentTarget.getBoundingClientRect();
    const at = start + (length * (clientX - box.left)) / box.width;
    const distance = (mark: { at: number }): number =>
      (Math.abs(mark.at - at) * box.width) / length;
    const [nearest] = commands.toSorted((a, b) => distance(a) - distance(b));
    if (nearest?.before && distance(nearest) <= snapDistance) return [nearest.before, nearest.at];
    return [at > end ? undefined : momentAt(past, at), at];
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || moments.length === 0) return;
    const place = moment ? moments.indexOf(moment) : moments.length;
    const earlier = moments[Math.max(0, place - 1)];
    const later = moments[place + 1];
    const targets: Record<string, Moment | undefined> = {
      ArrowLeft: earlier,
      ArrowDown: earlier,
      ArrowRight: later,
      ArrowUp: later,
      PageUp: besideCommand(past, moment, -1) ?? moments[0],
      PageDown: besideCommand(past, moment, 1),
      Home: moments[0],
      End: undefined,
    };
    if (!Object.hasOwn(targets, event.key)) return;
    event.preventDefault();
    onSelect(targets[event.key]);
  }

  return (
    <div
      className={styles.track}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        setDragging(true);
        onSelect(...pointedAt(event));
      }}
      onPointerMove={(event) =>
        isDragging ? onSelect(...pointedAt(event)) : onHover?.(pointedAt(event)[0])
      }
      onLostPointerCapture={() => setDragging(false)}
      onPointerLeave={() => onHover?.(undefined)}
    >
      <input
        type="range"
        max={sliderSteps}
        value={
          moment
            ? Math.floor((sliderSteps * (moment.at - start)) / Math.max(1, end + 1 - start))
            : sliderSteps
        }
        aria-label={slider.label}
        aria-valuetext={slider.text}
        aria-describedby={slider.describedBy}
        onKeyDown={onKeyDown}
        onChange={({ target }) => {
          const part = target.valueAsNumber / sliderSteps;
          onSelect(part < 1 ? momentAt(past, start + part * (end - start)) : undefined);
        }}
      />
      <div
        aria-hidden
        className={styles.health}
        style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      >
        {health.map(({ good, bad }, i) => (
          <div key={i}>
            <i data-kind="bad" style={{ blockSize: height(bad, good + bad) }} />
            <i data-kind="good" style={{ blockSize: height(good, good + bad) }} />
          </div>
        ))}
      </div>
      <div aria-hidden className={styles.marks}>
        {showsFaults &&
          faults.map(({ from, to, ...fault }, i) => (
            <span
              key={i}
              className={styles.fault}
              title={faultText(fault, locale)}
              style={{ ...left(from), width: `${100 * (share(to) - share(from))}%` }}
            >
              {faultText(fault, locale)}
            </span>
          ))}
        {moment && <span className={styles.future} style={left(moment.at)} />}
        {fork !== undefined && <span className={styles.fork} style={left(fork)} />}
        {commands.map(({ at, input, isChange }) => (
          <span key={input} className={styles.command} data-change={isChange} style={left(at)} />
        ))}
        {moments.length > 0 && (
          <span
            className={styles.cursor}
            data-past={moment !== undefined}
            style={left(moment?.at ?? end)}
          >
            {moment && (
              <b style={{ translate: `${-100 * share(moment.at)}%` }}>{clockText(moment.at)}</b>
            )}
          </span>
        )}
      </div>
    </div>
  );
}
