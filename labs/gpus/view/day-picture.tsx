import { type ReactNode, useMemo, useState } from "react";
import type { ScorePictureProps } from "@/lib/ui/trace-viewer/lens";
import { clockTime } from "../day/clock-time";
import type { PictureData, TeamDay } from "../day/picture-data";
import { DAY, GPUS_PER_NODE, NODES, QUOTA, TEAMS } from "../starter/day";
import { areaOf, type Bar, barsOf } from "./day-layout";
import styles from "./day-picture.module.css";
import { dayWords } from "./day-words";

const GPUS = NODES * GPUS_PER_NODE;
const quotaLine = `M0 ${GPUS - QUOTA}H${DAY}`;
const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`;

/** One day: the jobs on each GPU, and below them the GPUs that each team had and waited for. */
export function DayPicture({ data, name, locale }: ScorePictureProps): ReactNode {
  const text = dayWords[locale];
  // The lab's own test made the data. No value from the student's code gets into it unchecked.
  const { pods, teams } = data as PictureData;
  const bars = useMemo(() => barsOf(pods), [pods]);
  const [chosen, choose] = useState<number>();
  const shareOf = (minutes: (bar: Bar) => number): number =>
    Math.round((100 * bars.reduce((sum, bar) => sum + bar.rows * minutes(bar), 0)) / (GPUS * DAY));
  const idle = 100 - shareOf(({ from, to }) => to - from);
  const lost = shareOf(({ kept, to }) => to - kept);

  return (
    <figure className={styles.day}>
      <figcaption>
        <strong>{text.caption(name)}</strong>
        <span>{text.summary(idle, lost)}</span>
      </figcaption>
      <Legend title={text.gpus} keys={["training", "inference", "lost", "idle"]} text={text} />
      <div role="img" aria-label={text.gpusLabel} className={styles.nodes}>
        {Array.from({ length: NODES }, (_, node) => (
          <div key={node} className={styles.lane}>
            <span>{text.node(node)}</span>
            <div className={styles.gpus}>
              {bars.map(
                (bar, index) =>
                  bar.node === node &&
                  (chosen ?? bar.team) === bar.team && <PodBar key={index} bar={bar} />,
              )}
            </div>
          </div>
        ))}
        <Hours />
      </div>
      <Legend title={text.teams} keys={["working", "waiting", "quota"]} text={text} />
      {teams.map((team, index) => (
        <div key={index} className={styles.team} data-team={TEAMS[index]}>
          <p>
            <button
              type="button"
              aria-pressed={chosen === index}
              onClick={() => choose(chosen === index ? undefined : index)}
            >
              {TEAMS[index]}
            </button>
            {text.team(team.served, team.meanWait)}
          </p>
          <Demand steps={team.steps} />
        </div>
      ))}
      <Hours />
    </figure>
  );
}

function PodBar({ bar }: { readonly bar: Bar }): ReactNode {
  const { team, isInference, row, rows, from, kept, to } = bar;
  return (
    <div
      className={styles.bar}
      data-team={TEAMS[team]}
      data-shows={isInference ? "inference" : "training"}
      title={`${TEAMS[team]} · ${clockTime(from)}–${clockTime(to)}`}
      style={{
        left: percent(from, DAY),
        width: percent(to - from, DAY),
        top: percent(row, GPUS_PER_NODE),
        height: percent(rows, GPUS_PER_NODE),
      }}
    >
      {kept < to && <i data-shows="lost" style={{ width: percent(to - kept, to - from) }} />}
    </div>
  );
}

/** A team's GPUs over time. Demand beyond the size of the cluster is cut off. */
function Demand({ steps }: Pick<TeamDay, "steps">): ReactNode {
  return (
    <div className={styles.lane} aria-hidden>
      <span className={styles.scale}>
        <span>{GPUS}</span>
        <span>0</span>
      </span>
      <svg viewBox={`0 0 ${DAY} ${GPUS}`} preserveAspectRatio="none" className={styles.demand}>
        <path d={areaOf(steps, "wanted", GPUS)} data-shows="waiting" />
        <path d={areaOf(steps, "working", GPUS)} data-shows="working" />
        <path d={quotaLine} stroke="var(--surface-1)" />
        <path d={quotaLine} data-shows="quota" />
      </svg>
    </div>
  );
}

function Hours(): ReactNode {
  return (
    <div className={styles.lane} aria-hidden>
      <div className={styles.hours}>
        {[0, 6, 12, 18].map((hour) => (
          <span key={hour}>{clockTime(hour * 60)}</span>
        ))}
      </div>
    </div>
  );
}

function Legend<Key extends string>({
  title,
  keys,
  text,
}: {
  readonly title: string;
  readonly keys: readonly Key[];
  readonly text: NoInfer<Readonly<Record<Key, string>>>;
}): ReactNode {
  return (
    <p className={styles.legend}>
      <span>{title}</span>
      <span aria-hidden>
        {keys.map((key) => (
          <span key={key}>
            <i data-shows={key} /> {text[key]}
          </span>
        ))}
      </span>
    </p>
  );
}
