import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { WholeNames } from "@/lib/ui/primitives/whole-names";
import { ms } from "../words/format";
import type { Line } from "./line";
import styles from "./story.module.css";

interface Props {
  readonly lines: readonly Line[];
  readonly locale: Locale;
}

/** A story's sentences, each with its number in the picture and its time. */
export function StoryLines({ lines, locale }: Props): ReactNode {
  const words = storyMessages[locale];
  const times = formatTimes(lines, locale);
  return (
    <ol className={styles.lines} aria-label={words.title}>
      {lines.map(({ text, tone }, index) => (
        <li key={index} data-tone={tone}>
          <span className={styles.number} aria-hidden>
            {index + 1}
          </span>
          <span className={styles.time}>{times[index]}</span>{" "}
          <span>
            <WholeNames text={words.sentence(text)} />
          </span>
        </li>
      ))}
    </ol>
  );
}

/** Each line's time, in whole milliseconds if that keeps them apart. It is empty where it repeats the one above. */
function formatTimes(lines: readonly Line[], locale: Locale): string[] {
  const exact = lines.map(({ time }) => time);
  const rounded = exact.map(Math.round);
  const times = new Set(rounded).size === new Set(exact).size ? rounded : exact;
  if (times.every((time) => time === 0)) return times.map(() => "");
  return times.map((time, index) => (time === times[index - 1] ? "" : ms(time, locale)));
}
