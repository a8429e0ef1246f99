import { History } from "lucide";
import { useLayoutEffect, useRef, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Icon } from "@/lib/ui/primitives/icon";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { outputAt, type Moment, type TimelineHistory } from "@/cluster/session/timeline/history";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { controlSequence, isTableRow } from "../common/narrow-output";
import styles from "./past-output.module.css";
import { timelineWords } from "./words";

const mostCharacters = 20_000;

const linesOf = (text: string): string[] => text.replace(controlSequence, "").split(/^/m);

interface Props {
  readonly past: TimelineHistory;
  readonly moment: Moment;
  readonly locale: Locale;
}

/** Covers the terminal's screen with what it had printed by an earlier moment. It is plain text, so dragging the slider announces nothing. */
export function PastOutput({ past, moment, locale }: Props): ReactNode {
  const words = timelineWords[locale].past;
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    box.current?.scrollTo({ top: box.current.scrollHeight });
  }, [moment.printed]);
  return (
    <div className={styles.past}>
      <p>
        <Icon of={History} size={14} /> <strong>{words.title(clockText(moment.at))}</strong>
        <span>{words.note}</span>
      </p>
      <Scrollable ref={box} label={words.output} translate="no" className={styles.output}>
        {outputAt(past, moment, mostCharacters).map(({ kind, text }, i) => (
          <span key={i} data-kind={kind}>
            {kind === "command" && "$ "}
            {linesOf(text).map((line, j) =>
              kind === "text" && isTableRow(line) ? (
                <span key={j} className={styles.row}>
                  {line}
                </span>
              ) : (
                line
              ),
            )}
          </span>
        ))}
      </Scrollable>
    </div>
  );
}
