import type { ReactNode } from "react";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { printAlike, withoutEscapedQuotes } from "@/lib/contract/printed-values";
import type { Failure } from "@/lib/contract/report";
import { thrownMessage } from "@/lib/i18n/lab-message";
import type { Locale } from "@/lib/i18n/locales";
import * as grading from "@/lib/i18n/messages/grading";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { FailureMessage } from "../primitives/failure-message";
import styles from "./run-picture.module.css";

export interface FailureSummaryProps {
  readonly failure: Failure;
  readonly locale: Locale;
}

/** Why the test failed, in a few lines above its trace. */
export function FailureSummary({ failure, locale }: FailureSummaryProps): ReactNode {
  const words = grading[locale];
  const { title } = words.failure[failure.code];
  const thrown = thrownBesideMessage(failure);
  const values = printAlike({ expected: failure.expected ?? "", actual: failure.actual ?? "" });
  return (
    <Scrollable label={title} className={styles.failure}>
      <p>
        <FailureMessage text={failure.message?.[locale] ?? title} />
      </p>
      {thrown && <code translate="no">{thrownMessage(thrown, locale)}</code>}
      {failure.actual !== undefined && (
        <dl>
          {failure.expected !== undefined && (
            <>
              <dt>{words.expected}</dt>
              <dd>
                <code translate="no">{withoutEscapedQuotes(values.expected)}</code>
              </dd>
            </>
          )}
          <dt>{words.actual}</dt>
          <dd>
            <code translate="no">{withoutEscapedQuotes(values.actual)}</code>
          </dd>
        </dl>
      )}
    </Scrollable>
  );
}
