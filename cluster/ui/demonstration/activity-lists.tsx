import type { ReactNode } from "react";
import type { Decision, Entry, OwnLogLine } from "@/cluster/session/demonstration/activity";
import { clockText } from "@/cluster/session/timeline/clock-text";
import type { Locale } from "@/lib/i18n/locales";
import { Icon } from "@/lib/ui/primitives/icon";
import shared from "../common/console.module.css";
import styles from "./demonstration.module.css";
import { markCode } from "./mark-code";
import { Pane } from "./pane";
import type { Playback } from "./use-playback";
import { chooseIcon, Violation } from "./violation";
import { demonstrationWords } from "./words";

function describeOrigin(
  place: string | undefined,
  entry: Entry,
  describeCount: (count: number) => string,
): string {
  const repetitions = entry.count > 1 && describeCount(entry.count);
  return [place, entry.process, repetitions].filter(Boolean).join(" · ");
}

interface DecisionsProps {
  readonly title: string;
  readonly decisions: readonly Decision[];
  /** With it, the list marks the decision that the picture shows, and can choose another. */
  readonly playback?: Playback | undefined;
  readonly locale: Locale;
}

export function Decisions({ title, decisions, playback, locale }: DecisionsProps): ReactNode {
  const words = demonstrationWords[locale];
  return (
    <Pane
      title={markCode(title)}
      className={styles.decisions}
      followedId={playback?.shownId ?? decisions.at(-1)?.id}
    >
      {decisions.length === 0 && <p className={shared.note}>{words.noDecisions}</p>}
      <ol className={styles.entries}>
        {decisions.map((decision) => {
          const { id, time, commands, call, text, violation } = decision;
          return (
            <li
              key={id}
              data-violation={violation && ""}
              aria-current={id === playback?.shownId ? "step" : undefined}
            >
              {commands.map((command, index) => (
                <code key={index} className={styles.command} title={command} translate="no">
                  $ {command}
                </code>
              ))}
              {playback ? (
                <button
                  type="button"
                  aria-label={words.picture.show(clockText(time))}
                  title={words.picture.show(clockText(time))}
                  onClick={() => playback.show(id)}
                >
                  {clockText(time)}
                </button>
              ) : (
                <small>{clockText(time)}</small>
              )}
              <Icon of={chooseIcon(decision)} size={14} />
              <p>
                {markCode(text[locale])}{" "}
                <small translate="no">{describeOrigin(`${call}()`, decision, words.times)}</small>
                {violation && <Violation rule={violation} locale={locale} />}
              </p>
            </li>
          );
        })}
      </ol>
    </Pane>
  );
}

interface LogLinesProps {
  readonly lines: readonly OwnLogLine[];
  readonly locale: Locale;
}

export function LogLines({ lines, locale }: LogLinesProps): ReactNode {
  const words = demonstrationWords[locale];
  return (
    <Pane title={words.lines} className={styles.lines} followedId={lines.at(-1)?.id}>
      {lines.length === 0 && <p className={shared.note}>{markCode(words.noLines)}</p>}
      <ol className={styles.entries} translate="no">
        {lines.map((line) => (
          <li key={line.id}>
            <small>{clockText(line.time)}</small>
            <p>
              <samp>{line.text}</samp>{" "}
              <small>{describeOrigin(line.place, line, words.logged)}</small>
            </p>
          </li>
        ))}
      </ol>
    </Pane>
  );
}
