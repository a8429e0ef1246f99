import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { Locale } from "@/lib/i18n/locales";
import { initialsOf, type ShownFlow, type ShownLevel, type ShownServer } from "./server-state";
import styles from "./server-picture.module.css";
import { serverWords, type ServerWords } from "./words";

/** So many seats are drawn; of more, the number has to do. */
const seatsDrawn = 12;

export interface ServerPictureProps {
  readonly server: ShownServer;
  /** What it is compared with: a queue or seat that differs is marked. */
  readonly before: ShownServer | undefined;
  readonly locale: Locale;
}

/** The seats of a priority level as slots, its queues as bars, and what became of each client's requests. */
export function ServerPicture({ server, before, locale }: ServerPictureProps) {
  const words = serverWords[locale];
  return (
    <div className={styles.server}>
      {server.levels.map((level, i) => (
        <Level key={level.name ?? ""} level={level} before={before?.levels[i]} words={words} />
      ))}
      {server.flows.length > 0 && <Flows flows={server.flows} words={words} />}
    </div>
  );
}

interface LevelProps {
  readonly level: ShownLevel;
  readonly before: ShownLevel | undefined;
  readonly words: ServerWords;
}

function Level({ level, before, words }: LevelProps) {
  const { name, limit, executing, queues } = level;
  const taken = seatsTaken(level);
  const last = before && seatsTaken(before);
  const free = Math.max(0, Math.min(limit, seatsDrawn) - taken.length);

  return (
    <section className={styles.level}>
      {name !== undefined && (
        <code translate="no" className={styles.name}>
          {name}
        </code>
      )}
      <p className={styles.label}>{words.seats(taken.length, limit)}</p>
      <VisuallyHidden>{executing.map(({ flow }) => flow).join(", ")}</VisuallyHidden>
      <ol className={styles.seats} aria-hidden>
        {taken.slice(0, seatsDrawn).map((flow, i) => (
          <li
            key={i}
            data-flow={kindOf(flow)}
            data-changed={last !== undefined && last[i] !== flow}
          >
            {initialsOf(flow)}
          </li>
        ))}
        {Array.from({ length: free }, (_, i) => (
          <li key={`free ${i}`} />
        ))}
      </ol>
      {queues.length > 0 && <p className={styles.label}>{words.queues}</p>}
      <ol className={styles.queues}>
        {queues.map((queue, i) => {
          const was = before?.queues[i]?.length;
          return (
            <li key={i} data-changed={was !== undefined && was !== queue.length}>
              <VisuallyHidden>
                {`${words.queue(i + 1)}: ${queue.length === 0 ? words.empty : `${words.waiting(queue.length)}: ${[...new Set(queue.flows)].join(", ")}`}`}
              </VisuallyHidden>
              <span className={styles.bar} aria-hidden>
                {queue.flows.map((flow, at) => (
                  <span key={at} data-flow={kindOf(flow)}>
                    {initialsOf(flow)}
                  </span>
                ))}
              </span>
              <span className={styles.count} aria-hidden>
                {queue.length === 0 ? "" : queue.length}
              </span>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

/** The flow on each seat that is taken. */
function seatsTaken({ executing }: ShownLevel): string[] {
  return executing.flatMap(({ flow, seats }) => Array.from({ length: seats }, () => flow));
}

/** The elephant looks different from all others. */
function kindOf(flow: string): string {
  return flow === "elephant" ? "large" : "small";
}

function Flows({ flows, words }: { flows: readonly ShownFlow[]; words: ServerWords }) {
  return (
    <table className={styles.flows}>
      <thead>
        <tr>
          <th scope="col">{words.flow}</th>
          <th scope="col">{words.served}</th>
          <th scope="col">{words.rejected}</th>
        </tr>
      </thead>
      <tbody>
        {flows.map(({ flow, served, rejected }) => (
          <tr key={flow}>
            <th scope="row">{flow}</th>
            <td>{served}</td>
            <td data-some={rejected > 0}>{rejected}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
