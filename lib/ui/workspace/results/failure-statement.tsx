"use client";
import type { ReactNode } from "react";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { causeOf } from "@/lib/contract/language-hint";
import type { Failure, TestReport } from "@/lib/contract/report";
import { stubBehind } from "@/lib/contract/stage-code";
import type { Text } from "@/lib/contract/text";
import { fill } from "@/lib/i18n/fill";
import { thrownMessage } from "@/lib/i18n/lab-message";
import { FailureMessage } from "@/lib/ui/primitives/failure-message";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { useWorkspace } from "../context";
import { useGradingWords, useLocale, useWords } from "../words";
import styles from "./details.module.css";
import { LanguageHints } from "./language-hints";
import results from "./results.module.css";
import { ValueDiff } from "./value-diff";

interface Props {
  readonly result: TestReport;
  readonly failure: Failure;
}

/** A message without final punctuation names a value, so a colon leads to the compared values. */
const colon: Text = { en: ":", zh: "：" };

/** What a failed test saw: its message, the exception, and the values that it compared. */
export function FailureStatement({ result, failure }: Props): ReactNode {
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
  return (
    <>
      {cause ? (
        <LanguageHints habits={failure.habits} />
      ) : (
        <p className={styles.says}>
          <FailureMessage text={failure.message ? say(failure.message) : title} />
          {compared &&
            failure.message &&
            !/[.!?:…。！？：]$/u.test(say(failure.message)) &&
            say(colon)}
        </p>
      )}
      {thrown && (
        <figure className={styles.figure}>
          <figcaption>{t.thrown}</figcaption>
          <Scrollable label={t.thrown} className={styles.message}>
            {thrownMessage(thrown, locale, lab.messages)}
          </Scrollable>
        </figure>
      )}
      {compared && <ValueDiff {...compared} />}
      {!failure.message && !unwritten && (
        <p className={results.quiet}>
          <FailureMessage text={words[failure.code].help} />
        </p>
      )}
    </>
  );
}
