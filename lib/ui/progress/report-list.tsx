import type { ReactNode } from "react";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { causeOf } from "@/lib/contract/language-hint";
import type { LabManifest, LabMessage } from "@/lib/contract/lab";
import type { Failure, Report, TestReport } from "@/lib/contract/report";
import { listReportedStages } from "@/lib/contract/report-stages";
import { findStop, isCourseChange } from "@/lib/contract/report-stops";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as grading from "@/lib/i18n/messages/grading";
import { thrownMessage } from "@/lib/i18n/lab-message";
import { stopMessage } from "@/lib/i18n/stop-message";
import { FailureMessage } from "../primitives/failure-message";
import { LanguageHintList } from "../language-hints/language-hint-list";
import { MissingAwaitList } from "../language-hints/missing-await-list";
import { Notice } from "../primitives/notice";
import { StatusMark, type Status } from "../primitives/status-mark";
import { ComparedValues } from "./compared-values";
import styles from "./progress.module.css";

const marks: Record<TestReport["status"], Status> = {
  passed: "passed",
  failed: "failed",
  "not-run": "planned",
};

interface ReportListProps {
  locale: Locale;
  report: Report;
  lab: Pick<LabManifest, "groups" | "tests" | "messages"> | null;
  /** The ids of the stages that the reader has to pass. The others are in a fold, and not shown as failures. Default: all. */
  asked?: readonly string[] | undefined;
  /** The page of the TypeScript primer, if advice is to link to it. */
  primer?: string | undefined;
  /** What shows the run of a failed test that has a trace. */
  picture: (test: TestReport) => ReactNode;
  /** Renders a hidden test's failure, for a reader who may run the test. */
  renderHidden?: (test: TestReport) => ReactNode;
}

/** A stored report, test by test in the lab's groups. Titles are those of the lab as it is now; a test that it no longer has goes by its id. */
export function ReportList({
  locale,
  report,
  lab,
  asked,
  primer,
  picture,
  renderHidden,
}: ReportListProps) {
  const text = grading[locale];
  const titles = new Map(lab?.tests.map((test) => [test.id, test.title[locale]]));
  const groups = new Map(lab?.groups.map((group) => [group.id, group.title[locale]]));

  const all = listReportedStages(report);
  const shown = all.filter((id) => asked?.includes(id) ?? true);
  const others = all.filter((id) => !shown.includes(id));
  const stop = findStop(report, shown);
  const first = report.tests.find((test) => test.failure && shown.includes(test.group));

  const renderStage = (group: string): ReactNode => (
    <section key={group}>
      <h3 className={styles.group}>{groups.get(group) ?? group}</h3>
      <ul className={styles.tests}>
        {report.tests
          .filter((test) => test.group === group)
          .map((test) => (
            <li key={test.id}>
              <TestEntry
                locale={locale}
                test={test}
                isAsked={shown.includes(group)}
                messages={lab?.messages}
                primer={primer}
                title={titles.get(test.id) ?? test.id}
                open={test === first}
                picture={test.trace && picture(test)}
                hiddenFailure={test.hidden && test.failure && renderHidden?.(test)}
              />
            </li>
          ))}
      </ul>
    </section>
  );

  return (
    <>
      {stop && (
        <Notice
          tone={report.verdict === "error" ? "warn" : "fail"}
          title={text.stop[stop.code].title}
        >
          {!causeOf(stop) && (
            <p>
              {report.verdict === "error" && !isCourseChange(stop)
                ? text.verdict.error
                : stopMessage(stop, locale) || <FailureMessage text={text.stop[stop.code].help} />}
            </p>
          )}
          <LanguageHintList habits={stop.habits} locale={locale} primer={primer} />
        </Notice>
      )}
      {shown.map(renderStage)}
      {others.length > 0 && (
        <details className={styles.details}>
          <summary>{goalWords[locale].otherStages}</summary>
          {others.map(renderStage)}
        </details>
      )}
    </>
  );
}

function TestEntry({
  locale,
  test,
  isAsked,
  messages,
  primer,
  title,
  open,
  picture,
  hiddenFailure,
}: {
  locale: Locale;
  test: TestReport;
  isAsked: boolean;
  messages: readonly LabMessage[] | undefined;
  primer: string | undefined;
  title: string;
  open: boolean;
  picture: ReactNode;
  hiddenFailure: ReactNode;
}) {
  const mark = test.status === "failed" && !isAsked ? "planned" : marks[test.status];
  const line = (
    <>
      <span>{title}</span>{" "}
      <StatusMark status={mark}>{grading[locale].status[test.status]}</StatusMark>
    </>
  );
  if (!test.failure) return <div className={styles.test}>{line}</div>;
  return (
    <details open={open}>
      <summary className={styles.test}>{line}</summary>
      {hiddenFailure || (
        <FailureText locale={locale} failure={test.failure} messages={messages} primer={primer} />
      )}
      {picture}
    </details>
  );
}

export function FailureText({
  locale,
  failure,
  messages,
  primer,
}: {
  locale: Locale;
  failure: Failure;
  messages: readonly LabMessage[] | undefined;
  primer?: string | undefined;
}) {
  const text = grading[locale];
  const hints = <LanguageHintList habits={failure.habits} locale={locale} primer={primer} />;
  const { at } = failure;
  const thrown = causeOf(failure) ? failure.thrown : thrownBesideMessage(failure);
  return (
    <div className={styles.failure}>
      {causeOf(failure) ? (
        hints
      ) : (
        <p>
          <FailureMessage text={failure.message?.[locale] ?? text.failure[failure.code].title} />
        </p>
      )}
      {thrown && (
        <p>
          <code translate="no" className={styles.thrown}>
            {thrownMessage(thrown, locale, messages)}
          </code>
        </p>
      )}
      <ComparedValues locale={locale} failure={failure} />
      {at && <p>{fill(text.at, { file: at.file, line: at.line, column: at.column })}</p>}
      <MissingAwaitList missingAwaits={failure.missingAwaits} locale={locale} />
      {!causeOf(failure) && hints}
    </div>
  );
}
