"use client";
import { type ReactNode, useCallback, useState } from "react";
import { lensOf } from "@/labs/views";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import * as grading from "@/lib/i18n/messages/grading";
import { getJson } from "@/lib/progress/client/http";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import { FailureText } from "@/lib/ui/progress/report-list";
import { RunPicture, type RunPictureMessages } from "@/lib/ui/trace-viewer/run-picture";
import type { LabRunner } from "./hidden-runner";

interface Props extends LabRunner {
  /** The route that answers with the submission. */
  readonly url: string;
  readonly test: string;
  readonly locale: Locale;
  /** Without it, the test runs at the press of a button. */
  readonly runsAtOnce: boolean;
  /** The workspace with this failure. */
  readonly sourceHref: string | undefined;
  readonly words: Readonly<Record<"show" | "running" | "passes" | "source", string>> & {
    readonly trace: RunPictureMessages;
  };
}

/** The code is somebody else's, so it runs in the browser's sandbox, as in a lab. */
async function runHiddenTest(
  { lab, grader, url, test, locale }: Props,
  signal: AbortSignal,
): Promise<Report> {
  const [{ createHiddenTests }, stored] = await Promise.all([
    import("../hidden-tests.client"),
    getJson<{ submission: { files: SourceFiles; report: Report } }>(url),
  ]);
  if (!stored) throw new Error("The submission could not be fetched.");
  const { files, report: graded } = stored.submission;
  const tests = createHiddenTests(lab, grader, locale);
  const report = await tests.tools
    .run({ ...lab.starter, ...files }, { only: [test], seed: graded.seed, signal })
    .finally(() => tests.close());
  if (report.verdict === "error") throw new Error(`The test could not run: ${report.stop?.code}`);
  return report;
}

/** A stored report does not say how a hidden test failed, so this runs the test again. */
export function HiddenFailure(given: Props): ReactNode {
  // A refresh of the page brings new objects, which would repeat the run.
  const [props] = useState(given);
  const { lab, test, locale, words, sourceHref } = props;
  const [isWanted, setWanted] = useState(props.runsAtOnce);
  const run = useCallback((signal: AbortSignal) => runHiddenTest(props, signal), [props]);
  const { value: report, failure: notRun } = useLoaded(run, isWanted);
  const loadLens = useCallback(() => lensOf(lab.id), [lab]);

  if (!isWanted) {
    return (
      <Button size="small" onClick={() => setWanted(true)}>
        {words.show}
      </Button>
    );
  }
  if (notRun) return <PartFailure retry={notRun.retry} />;
  if (!report) return <p role="status">{words.running}</p>;

  const result = report.tests.find(({ id }) => id === test);
  const title = lab.tests.find(({ id }) => id === test)?.title[locale] ?? test;
  return (
    <>
      {result?.failure ? (
        <FailureText locale={locale} failure={result.failure} messages={lab.messages} />
      ) : (
        <p>{report.stop ? grading[locale].stop[report.stop.code].title : words.passes}</p>
      )}
      {result?.failure && result.trace && (
        <RunPicture
          loadLens={loadLens}
          test={title}
          result={result}
          locale={locale}
          words={words.trace}
        />
      )}
      {sourceHref && (
        <p>
          <Link href={sourceHref}>{words.source}</Link>
        </p>
      )}
    </>
  );
}
