import { CircleCheck, CircleDashed, CircleX } from "lucide";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { causeOf } from "@/lib/contract/language-hint";
import type { Failure, Position, Stop, TestReport } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { engineMessage } from "@/lib/i18n/engine-message";
import { stopMessage } from "@/lib/i18n/stop-message";
import { FailureMessage } from "../primitives/failure-message";
import { LanguageHintList } from "../language-hints/language-hint-list";
import { MissingAwaitList } from "../language-hints/missing-await-list";
import { Icon } from "../primitives/icon";
import { VisuallyHidden } from "../primitives/visually-hidden";
import styles from "./opening.module.css";
import type { OpeningMessages } from "./messages";

export interface ShownTest {
  readonly id: string;
  readonly title: string;
  readonly status: TestReport["status"];
  readonly failure?: Failure | undefined;
}

interface Language {
  readonly locale: Locale;
  readonly words: OpeningMessages;
}

const icons = { passed: CircleCheck, failed: CircleX, "not-run": CircleDashed };

/** The stage's tests. The first one that fails says why, unless it points at a line: see {@link AtLine}. */
export function Tests({ tests, ...language }: Language & { readonly tests: readonly ShownTest[] }) {
  const firstFailed = tests.find(({ status }) => status === "failed");
  return (
    <div className={styles.results} data-stuck={tests[0]?.status === "failed" || undefined}>
      <p className={styles.testsTitle}>{language.words.tests}</p>
      <ul className={styles.tests}>
        {tests.map((test) => (
          <li key={test.id} data-test={test.id} data-status={test.status}>
            <Icon of={icons[test.status]} size={16} />
            <span>
              {test.title} <VisuallyHidden>({language.words.status[test.status]})</VisuallyHidden>
            </span>
            {test === firstFailed && test.failure && !test.failure.at && (
              <Why failure={test.failure} {...language} />
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Why({ failure, locale, words }: Language & { readonly failure: Failure }) {
  const { code, message, expected, actual } = failure;
  const thrown = thrownBesideMessage(failure);
  return (
    <div className={styles.why}>
      <p>{message?.[locale] ?? words.failure[code].title}</p>
      {thrown && (
        <p>
          <code translate="no">{engineMessage(thrown, locale)}</code>
        </p>
      )}
      {actual !== undefined && (
        <dl>
          {expected !== undefined && (
            <>
              <dt>{words.expected}</dt>
              <dd>
                <code translate="no">{expected}</code>
              </dd>
            </>
          )}
          <dt>{words.actual}</dt>
          <dd>
            <code translate="no">{actual}</code>
          </dd>
        </dl>
      )}
    </div>
  );
}

interface BelowEditor extends Language {
  /** The page of the TypeScript primer, if the course has that lesson. */
  readonly primer: string | undefined;
}

/** The part of a failure that points at lines. It stands below the editor, where the line is marked. */
export function AtLine({
  failure,
  locale,
  words,
  primer,
}: BelowEditor & { readonly failure: Failure }) {
  const { at, habits, missingAwaits } = failure;
  if (!at && !habits && !missingAwaits) return null;
  const thrown = thrownBesideMessage(failure);
  return (
    <div role="alert" className={styles.problem}>
      {at && !causeOf(failure) && (
        <>
          <b>
            <FailureMessage text={failure.message?.[locale] ?? words.failure[failure.code].title} />
          </b>
          {thrown && <code translate="no">{engineMessage(thrown, locale)}</code>}
          <span>{formatPosition(at, words)}</span>
        </>
      )}
      <MissingAwaitList missingAwaits={missingAwaits} locale={locale} />
      <LanguageHintList habits={habits} locale={locale} primer={primer} />
    </div>
  );
}

/** Why a run ended before its tests did. */
export function Stopped({ stop, locale, words, primer }: BelowEditor & { readonly stop: Stop }) {
  const cause = causeOf(stop);
  const message = !cause && stopMessage(stop, locale);
  return (
    <div role="alert" className={styles.problem}>
      <b>{words.stop[stop.code].title}</b>
      {message && <code translate="no">{message}</code>}
      {stop.at && !cause && <span>{formatPosition(stop.at, words)}</span>}
      <LanguageHintList habits={stop.habits} locale={locale} primer={primer} />
      {/* Its help speaks of other files' results, which are not shown here. */}
      {stop.code !== "compile-error" && (
        <span>
          <FailureMessage text={words.stop[stop.code].help} />
        </span>
      )}
    </div>
  );
}

function formatPosition({ file, line }: Position, words: OpeningMessages): string {
  return fill(words.place, { file, line });
}
