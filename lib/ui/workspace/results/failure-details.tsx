"use client";
import { useLocale, useTranslations } from "next-intl";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { causeOf } from "@/lib/contract/habit";
import type { Failure, TestReport } from "@/lib/contract/report";
import { stubBehind } from "@/lib/contract/stage-code";
import type { Text } from "@/lib/contract/text";
import { thrownMessage } from "@/lib/i18n/lab-message";
import { useWorkspace } from "../context";
import { FailureTools } from "../debug/failure-tools";
import { FailureTrace } from "../debug/failure-trace";
import { TestConsole } from "../values/test-console";
import { FailureMessage } from "@/lib/ui/primitives/failure-message";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { Habits } from "./habits";
import { Place } from "./place";
import results from "./results.module.css";
import styles from "./details.module.css";
import { SuspectError } from "./suspect-error";
import { ValueDiff } from "./value-diff";

/** Most messages name what was looked at, and the values below say how it was. */
const colon: Text = { en: ":", zh: "：" };

/** What is known of a failure, from what it means to where it happened. */
export function FailureDetails({
  result,
  failure,
}: {
  readonly result: TestReport;
  readonly failure: Failure;
}) {
  const t = useTranslations("workspace.results");
  const words = useTranslations("grading.failure");
  const locale = useLocale() === "zh" ? "zh" : "en";
  const { lab, say } = useWorkspace();
  const { seed } = result;
  const test = lab.tests.find(({ id }) => id === result.id);
  const { expected, actual } = failure;
  const compared = expected !== undefined && actual !== undefined && { expected, actual };
  const cause = causeOf(failure);
  const thrown = cause ? failure.thrown : thrownBesideMessage(failure);
  const stub = stubBehind(result);
  const unwritten = stub && failure.code === "threw" && t("unwritten", { name: stub });
  const title = unwritten || words(`${failure.code}.title`);
  return (
    <>
      {!cause && !stub && <SuspectError result={result} />}
      {cause ? (
        <Habits habits={failure.habits} />
      ) : (
        <p className={styles.says}>
          <FailureMessage text={failure.message ? say(failure.message) : title} />
          {compared &&
            failure.message &&
            !/[.!?:…。！？：]$/u.test(say(failure.message)) &&
            say(colon)}
        </p>
      )}
      {!failure.message && !unwritten && (
        <p className={results.quiet}>
          <FailureMessage text={words(`${failure.code}.help`)} />
        </p>
      )}
      {thrown && (
        <figure className={styles.figure}>
          <figcaption>{t("thrown")}</figcaption>
          <Scrollable label={t("thrown")} className={styles.message}>
            {thrownMessage(thrown, locale, lab.messages)}
          </Scrollable>
        </figure>
      )}
      {compared && <ValueDiff {...compared} />}
      {failure.at && failure.at.line !== cause?.at.line && <Place at={failure.at} />}
      {!cause && <Habits habits={failure.habits} />}
      {failure.frames && failure.frames.length > 1 && (
        <details className={styles.frames}>
          <summary>{t("frames")}</summary>
          <ol>
            {failure.frames.slice(1).map((frame, index) => (
              <li key={index}>
                <Place at={frame} />
              </li>
            ))}
          </ol>
        </details>
      )}
      {test && <FailureTools test={test} failure={failure} />}
      <TestConsole result={result} />
      <FailureTrace title={test ? say(test.title) : result.id} result={result} />
      {/* Without simulated time, these two say nothing to a student. */}
      {result.virtualMs > 0 && (
        <details className={styles.frames}>
          <summary>{t("simulation")}</summary>
          <p className={results.quiet}>{t("simulationHelp")}</p>
          <dl className={styles.facts}>
            <div>
              <dt>{t("virtualTime")}</dt>
              <dd>{t("ms", { ms: result.virtualMs })}</dd>
            </div>
            {seed !== undefined && (
              <div>
                <dt>{t("seed")}</dt>
                <dd>
                  <code translate="no">{seed}</code>
                </dd>
              </div>
            )}
          </dl>
        </details>
      )}
    </>
  );
}
