import { type ReactNode, useMemo } from "react";
import type { ReportedSchedule } from "@/lib/contract/fault-list";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { punctuation } from "@/lib/i18n/punctuation";
import type { Telling } from "../story/event-line";
import { listRunFaults } from "../story/failed-run";
import { tellListedFault } from "../story/tell-faults";
import { ms } from "../words/format";
import styles from "./parts.module.css";

interface Props extends Telling {
  readonly schedule: ReportedSchedule | undefined;
}

/** The faults of a failed run in sentences. A shrunk schedule also has the seed that replays it. */
export function FaultNote({ schedule, model, locale, lens }: Props): ReactNode {
  const words = traceMessages[locale].schedule;
  const faults = useMemo(
    () =>
      listRunFaults({ schedule, trace: model.trace }).map((fault) =>
        tellListedFault({ model, locale, lens }, fault),
      ),
    [schedule, model, locale, lens],
  );
  if (!schedule && faults.length === 0) return null;

  const title = schedule ? words.title : words.unshrunk;
  return (
    <div className={styles.schedule}>
      <p className={styles.scheduleTitle}>{faults.length === 0 ? words.none : title}</p>
      {faults.length > 0 && (
        <ul>
          {faults.map((fault, index) => (
            <li key={index}>{fault}</li>
          ))}
        </ul>
      )}
      {schedule && (
        <p className={styles.quiet}>
          {words.processes(schedule.processes.join(punctuation[locale].list))} ·{" "}
          {words.until(ms(schedule.until, locale))} · {words.seed}{" "}
          <code translate="no">{schedule.seed}</code>
        </p>
      )}
    </div>
  );
}
