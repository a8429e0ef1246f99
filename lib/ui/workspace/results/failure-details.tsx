"use client";
import { causeOf } from "@/lib/contract/language-hint";
import type { Failure, TestReport } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import { hasStory, listRunFaults } from "@/lib/ui/trace-viewer/story/failed-run";
import { useWorkspace } from "../context";
import { FailureTools } from "../debug/failure-tools";
import { FailureTrace } from "../debug/failure-trace";
import { MistakeHint } from "../debug/mistake-hint";
import { TestConsole } from "../values/test-console";
import { useWords } from "../words";
import { FailureStatement } from "./failure-statement";
import { Place } from "./place";
import { PossibleCauses } from "./possible-causes";
import results from "./results.module.css";
import styles from "./details.module.css";

/** A failure: its likely causes, what the test saw and where, and the tools to find out more. */
export function FailureDetails({
  result,
  failure,
}: {
  readonly result: TestReport;
  readonly failure: Failure;
}) {
  const t = useWords().results;
  const { lab, say, help } = useWorkspace();
  const { seed, trace } = result;
  const test = lab.tests.find(({ id }) => id === result.id);
  const { at } = failure;
  const run = <FailureTrace title={test ? say(test.title) : result.id} result={result} />;
  // A story or a fault continues the failure's message. A trace still to be recorded may have one.
  const isRunFirst = !trace || hasStory(result) || listRunFaults(result).length > 0;

  return (
    <>
      {help?.renderNotes(result)}
      <PossibleCauses result={result} failure={failure} />
      <FailureStatement result={result} failure={failure}>
        {at && at.line !== causeOf(failure)?.at.line && <Place at={at} />}
      </FailureStatement>
      {test && !result.hidden && <MistakeHint test={test.id} failure={failure} />}
      {failure.frames && failure.frames.length > 1 && (
        <details className={styles.frames}>
          <summary>{t.frames}</summary>
          <ol>
            {failure.frames.slice(1).map((frame, index) => (
              <li key={index}>
                <Place at={frame} />
              </li>
            ))}
          </ol>
        </details>
      )}
      {isRunFirst && run}
      {test && <FailureTools test={test} result={result} />}
      <TestConsole result={result} />
      {!isRunFirst && run}
      {/* Without simulated time, these two say nothing to a student. */}
      {result.virtualMs > 0 && (
        <details className={styles.frames}>
          <summary>{t.simulation}</summary>
          <p className={results.quiet}>{t.simulationHelp}</p>
          <dl className={styles.facts}>
            <div>
              <dt>{t.virtualTime}</dt>
              <dd>{fill(t.ms, { ms: result.virtualMs.toLocaleString("en") })}</dd>
            </div>
            {seed !== undefined && (
              <div>
                <dt>{t.seed}</dt>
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
