"use client";
import type { ReactNode } from "react";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { causeOf } from "@/lib/contract/language-hint";
import type { Failure, TestReport } from "@/lib/contract/report";
import { stubBehind } from "@/lib/contract/stage-code";
import { fill } from "@/lib/i18n/fill";
import { thrownMessage } from "@/lib/i18n/lab-message";
import { FailureMessage } from "@/lib/ui/primitives/failure-message";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { useWorkspace } from "../context";
import { useGradingWords, useLocale, useWords } from "../words";
import styles from "./details.module.css";
import { LanguageHints } from "./language-hints";
import results from "./results.module.css";
import { splitMessage } from "./split-message";
import { ValueDiff } from "./value-diff";

interface Props {
  readonly result: TestReport;
  readonly failure: Failure;
  /** The links to the place of the failure. */
  readonly children?: ReactNode;
}

/** Shows a failure: the exception and its location, the compared values, then the explanation. */
export function FailureStatement({ result, failure, children }: Props): ReactNode {
  const t = useWords().results;
  const words = useGradingWords().failure;
  const locale = useLocale();
  const { lab, say } = useWorkspace();
  const { expected, actual } = failure;
  const compared = actual !== undefined && { expected, actual };
  const cause = causeOf(failure);
  const thrown = cause ? failure.thrown : thrownBesideMessage(failure);
  const stub = stubBehind(result);
  const unwritten = stub && failure.code === "threw" && fill(t.unwritten, { name: stub });
  const title = unwritten || words[failure.code].title;
  const message = cause ? undefined : failure.message ? say(failure.message) : title;
  // Any other message explains the exception.
  const isProse = failure.code === "assertion" && failure.message !== undefined;
  const { caption, prose } =
    isProse && message && compared
      ? splitMessage(message, locale)
      : { caption: "", prose: message };
  const renderText = (text: string | undefined): ReactNode =>
    text && (
      <p className={styles.says}>
        <FailureMessage text={text} />
      </p>
    );
  const exception = thrown && (
    <figure className={styles.figure}>
      <figcaption>{t.thrown}</figcaption>
      <Scrollable label={t.thrown} className={styles.message}>
        {thrownMessage(thrown, locale, lab.messages)}
      </Scrollable>
    </figure>
  );
  // A test that has compared values may have expected the exception.
  const isExceptionLast = isProse && compared && !cause;
  return (
    <>
      {cause && <LanguageHints habits={failure.habits} />}
      {!isProse && renderText(message)}
      {!isExceptionLast && exception}
      {children}
      {renderText(caption)}
      {compared && <ValueDiff {...compared} />}
      {isProse && renderText(prose)}
      {isExceptionLast && exception}
      {!failure.message && !unwritten && failure.code !== "hidden" && (
        <p className={results.quiet}>
          <FailureMessage text={words[failure.code].help} />
        </p>
      )}
    </>
  );
}
