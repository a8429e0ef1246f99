import {
  BookOpen,
  Check,
  CircleHelp,
  ClockAlert,
  FileCode,
  Minus,
  OctagonX,
  Search,
  Waypoints,
  X,
  Zap,
} from "lucide";
import type { IconNode } from "lucide";
import { useContext, useState, type ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { Locale } from "@/lib/i18n/locales";
import { Code } from "@/lib/ui/primitives/code";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type {
  Explanation,
  NodeChoice,
  ObjectRef,
  Question,
  Step,
} from "@/cluster/tools/why/explanation";
import { timeText } from "@/cluster/tools/why/words";
import { delayText, toneOf, type Tone } from "./captions";
import { laneOf } from "./lanes";
import { WhySiteContext } from "./site";
import type { RunCode } from "./source-text";
import { SourceView } from "./source-view";
import styles from "./step-item.module.css";
import { questionAbout } from "../store/trail";
import { pictureWords } from "./words";

/** The state and actions that the chart and the list of steps share. */
export interface Chain {
  readonly explanation: Explanation;
  readonly question: Question;
  readonly isHistory: boolean;
  readonly code: RunCode;
  readonly locale: Locale;
  /** The number of the step that the reader went to last. */
  readonly selected: number | undefined;
  goTo(number: number): void;
  ask(question: Question): void;
}

interface Props {
  readonly step: Step;
  readonly chain: Chain;
}

/** A write or an action needs no mark. */
const toneIcons: Partial<Record<Tone, IconNode>> = {
  fault: Zap,
  finding: Search,
  stuck: OctagonX,
  unknown: CircleHelp,
};

/** Only backticks are markup. An asterisk in a step is a part of a rule or a schedule. */
export const withCode = (text: string): ReactNode =>
  text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 0 ? part : <Code key={i}>{part}</Code>));

/** A step that is unknown has no time of its own. */
export function whenOf({ kind, time }: Step, { explanation, locale }: Chain): string {
  if (kind === "unknown") return "";
  return kind === "finding" && time === explanation.time
    ? pictureWords[locale].now
    : timeText(time);
}

const labelOf = ({ kind, name }: ObjectRef): string => `${kind.toLowerCase()}/${name}`;

const isSame = (a: ObjectRef, b: ObjectRef | undefined): boolean =>
  a.kind === b?.kind && a.name === b.name && a.namespace === b.namespace;

export function StepItem({ step, chain }: Props): ReactNode {
  const { explanation, question, isHistory, locale } = chain;
  const words = pictureWords[locale];
  const { number, time, wrote, choice } = step;
  const tone = toneOf(step, explanation, question);
  const icon = toneIcons[tone];
  const previousStep = explanation.steps[number - 2];
  const hasDelay =
    previousStep && previousStep.kind !== "unknown" && !icon && time >= previousStep.time;
  // The details would only repeat the list of nodes or of changed fields below.
  const details = (wrote && choice) || (isHistory && wrote?.changes.length) ? [] : step.details;
  return (
    <li
      tabIndex={-1}
      className={styles.step}
      data-tone={tone}
      data-selected={number === chain.selected}
    >
      <b className={styles.number}>{number}</b>
      <div className={styles.main}>
        <p className={styles.head}>
          {step.component && <strong>{laneOf(step).name[locale]}</strong>}
          {icon && (
            <span className={styles.tone}>
              <Icon of={icon} size={14} /> {words.tones[tone]}
            </span>
          )}
          <span className={styles.time}>
            {whenOf(step, chain)} {hasDelay && `(${delayText(time - previousStep.time)})`}
          </span>
        </p>
        <p className={styles.text}>{withCode(step.text[locale])}</p>
        {details.map((detail, i) => (
          <p key={i} className={styles.detail}>
            {withCode(detail[locale])}
          </p>
        ))}
        {choice && <Nodes choice={choice} locale={locale} />}
        {isHistory && wrote && <Changes wrote={wrote} locale={locale} />}
      </div>
      <Evidence step={step} chain={chain} />
      <Links step={step} chain={chain} />
    </li>
  );
}

function Nodes({
  choice,
  locale,
}: {
  readonly choice: NodeChoice;
  readonly locale: Locale;
}): ReactNode {
  const words = pictureWords[locale].nodes;
  const { nodes, chosen, omitted } = choice;
  const best = nodes.find(({ name }) => name === chosen)?.score;
  const isTie = best !== undefined && nodes.filter(({ score }) => score === best).length > 1;
  if (nodes.length === 0) return null;
  return (
    <>
      <ul className={styles.nodes} aria-label={words.label}>
        {nodes.map(({ name, reason, score }) => {
          const verdict = name === chosen ? "chosen" : reason === undefined ? "fits" : "rejected";
          return (
            <li key={name} data-verdict={verdict}>
              <span className={styles.verdict}>
                <Icon of={{ chosen: Check, fits: Minus, rejected: X }[verdict]} size={14} />
                <b translate="no">{name}</b> {words[verdict]}
              </span>{" "}
              {reason ?? (score !== undefined && words.score(score))}
            </li>
          );
        })}
      </ul>
      {omitted > 0 && <p className={styles.detail}>{words.omitted(omitted)}</p>}
      {isTie && <p className={styles.detail}>{words.tie}</p>}
    </>
  );
}

function Changes({
  wrote,
  locale,
}: Required<Pick<Step, "wrote">> & Pick<Chain, "locale">): ReactNode {
  const words = pictureWords[locale].changes;
  if (wrote.changes.length === 0) return null;
  return (
    <ul className={styles.changes} aria-label={words.label}>
      {wrote.changes.map(({ field, before, after }, i) => (
        <li key={i}>
          <code translate="no">{field}</code>{" "}
          {before !== undefined && (
            <del>
              <VisuallyHidden>{words.before}</VisuallyHidden> <code translate="no">{before}</code>
            </del>
          )}{" "}
          {after !== undefined && (
            <ins>
              <VisuallyHidden>{words.after}</VisuallyHidden> <code translate="no">{after}</code>
            </ins>
          )}
        </li>
      ))}
      {wrote.omitted > 0 && <li>{words.omitted(wrote.omitted)}</li>}
    </ul>
  );
}

/** Lists a step's causes, and the versions that its component read and wrote. */
function Evidence({ step: { causes, seen, wrote, object }, chain }: Props): ReactNode {
  const words = pictureWords[chain.locale];
  if (causes.length + seen.length === 0 && !wrote) return null;
  return (
    <dl className={styles.evidence}>
      {causes.length > 0 && (
        <>
          <dt>{words.because}</dt>
          <dd className={styles.causes}>
            {causes.map((cause) => (
              <button
                key={cause}
                type="button"
                className={styles.link}
                onClick={() => chain.goTo(cause)}
              >
                {words.step(cause)}
              </button>
            ))}
          </dd>
        </>
      )}
      {seen.length > 0 && <dt>{words.seen}</dt>}
      {seen.map(({ object, version, newerVersion }, i) => (
        <dd key={i}>
          <code translate="no">{`${labelOf(object)} v${version}`}</code>{" "}
          {newerVersion !== undefined && (
            <span className={styles.stale}>
              <Icon of={ClockAlert} size={13} /> {words.stale(newerVersion)}
            </span>
          )}
        </dd>
      ))}
      {wrote && object && (
        <>
          <dt>{words.wrote}</dt>
          <dd>
            <code translate="no">{`${labelOf(object)} v${wrote.version}`}</code>
          </dd>
        </>
      )}
    </dl>
  );
}

function Links({ step: { lesson, source, object }, chain }: Props): ReactNode {
  const { explanation, isHistory, code, locale } = chain;
  const words = pictureWords[locale];
  const site = useContext(WhySiteContext);
  const [showsSource, setShowsSource] = useState(false);
  const hasLesson = lesson && site && !isHistory && Object.hasOwn(site.lessons, lesson.id);

  return (
    <>
      <div className={styles.links}>
        {hasLesson && (
          // Leaving the page would stop the cluster.
          <a
            className={styles.link}
            href={siteUrl(`/${locale}/learn/${lesson.id}#${lesson.section}`)}
            target="_blank"
            rel="noreferrer"
          >
            <Icon of={BookOpen} size={14} /> {words.lesson(site.lessons[lesson.id]!)}{" "}
            <VisuallyHidden>{words.newTab}</VisuallyHidden>
          </a>
        )}
        {source && site && (
          <button
            type="button"
            className={styles.link}
            aria-expanded={showsSource}
            onClick={() => setShowsSource(!showsSource)}
          >
            <Icon of={FileCode} size={14} />
            <span>
              {source.isOwn ? words.source.own : words.source.label}{" "}
              <code translate="no">{`${source.file.split("/").at(-1)}:${source.line}`}</code>
            </span>
          </button>
        )}
        {object && !isSame(object, explanation.object) && (
          <button
            type="button"
            className={styles.link}
            onClick={() => chain.ask(questionAbout(object))}
          >
            <Icon of={Waypoints} size={14} /> <code translate="no">{`why ${labelOf(object)}`}</code>
          </button>
        )}
      </div>
      {showsSource && source && site && (
        <div className={styles.source}>
          <SourceView source={source} code={code} site={site} locale={locale} />
        </div>
      )}
    </>
  );
}
