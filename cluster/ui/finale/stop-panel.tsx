import type { ReactNode } from "react";
import type { Decision, Stop } from "@/cluster/finale/protocol";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import { Transcript } from "@/lib/ui/tour/record";
import { chooseIcon, Violation } from "../demonstration/violation";
import { authorOfDecisions, authorOfPart } from "./authorship";
import { ConsolePanel } from "./console-output";
import { useFinale } from "./context";
import { DraftNotice } from "./draft";
import { AuthorBadge, PartNotes, PartSize } from "./part-status";
import styles from "./stop-panel.module.css";

/** Says whose parts are about to run. */
export function StartPanel(): ReactNode {
  const { outline, locale, words, running, drafts } = useFinale();
  const { parts } = outline;
  const authors = parts.map((part) => running && authorOfPart(part, running.files));
  const own = authors.filter((author) => author === "mine").length;
  return (
    <div className={styles.panel}>
      <h2>{running ? words.start.title(own, parts.length) : words.start.loading}</h2>
      {drafts ? (
        <DraftNotice drafts={drafts} />
      ) : (
        <p className={styles.say}>
          {inlineMarkup(outline.intro[locale])}
          {running && own < parts.length && words.start.standsIn}
        </p>
      )}
      <ul className={styles.parts}>
        {parts.map((part, index) => (
          <li key={part.id}>
            <div>
              <strong>{words.name(part)}</strong>
              <PartSize part={part} />
              <PartNotes part={part} />
            </div>
            {authors[index] && <AuthorBadge author={authors[index]} />}
          </li>
        ))}
      </ul>
    </div>
  );
}

interface Props {
  readonly stop: Stop;
  /** The problem that ended the run here, and the verdict on the student's prediction. */
  readonly children: ReactNode;
}

export function StopPanel({ stop, children }: Props): ReactNode {
  const { outline, words, locale, running } = useFinale();
  const { title, say, decisions, transcript } = stop;
  const part = outline.parts.find(({ id }) => id === stop.part);
  const author =
    decisions.length > 0
      ? authorOfDecisions(decisions)
      : part && authorOfPart(part, running?.files ?? {});
  const subject = part && author && words.subject[author](part);
  const isBroken = decisions.some(({ violation }) => violation);
  const deed = isBroken ? title[locale] + words.brokeRule : title[locale];
  return (
    <div className={styles.panel} data-tone={isBroken ? "fail" : stop.places[stop.place]?.tone}>
      <h2>{inlineMarkup(subject ? words.sentence(subject, deed) : title[locale])}</h2>
      <p className={styles.say}>{inlineMarkup(say[locale])}</p>
      {children}
      {part && author && author !== "mine" && (
        <div className={styles.standIn}>
          <AuthorBadge author={author} />
          <PartNotes part={part} />
        </div>
      )}
      {transcript && (
        <div className={styles.terminal}>
          <Transcript text={transcript} label={words.output} />
        </div>
      )}
      {decisions.length > 0 && (
        <ol className={styles.decisions} aria-label={words.decisions}>
          {decisions.map((decision, index) => (
            <DecisionItem key={index} decision={decision} />
          ))}
        </ol>
      )}
      {stop.console && <ConsolePanel output={stop.console} />}
    </div>
  );
}

function DecisionItem({ decision }: { readonly decision: Decision }): ReactNode {
  const { words, locale, showLine } = useFinale();
  const { lab, file, call, isOwn, line, text, isYes, violation } = decision;
  return (
    <li data-yes={violation ? undefined : isYes} data-violation={violation && ""}>
      <Icon of={chooseIcon(decision)} size={16} />
      <span>{inlineMarkup(text[locale])}</span>
      {line === undefined ? (
        <span className={styles.call}>
          {isOwn ? <code translate="no">{file}</code> : words.reference}
        </span>
      ) : (
        <button
          type="button"
          className={styles.call}
          title={words.open(call, file)}
          aria-label={words.open(`${call}()`, file)}
          onClick={() => showLine({ lab, file, line })}
        >
          <code translate="no">{call}()</code>
        </button>
      )}
      {violation && <Violation rule={violation} locale={locale} />}
    </li>
  );
}
