"use client";

import { useCallback, useState } from "react";
import { lensOf } from "@/labs/views";
import type { Report, TestReport } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import { getJson } from "@/lib/progress/client/http";
import { Button } from "@/lib/ui/primitives/button";
import { RunPicture, type RunPictureMessages } from "@/lib/ui/trace-viewer/run-picture";

interface StoredRunProps {
  /** The route that answers with the submission. */
  readonly url: string;
  readonly lab: string;
  readonly test: string;
  readonly title: string;
  readonly locale: Locale;
  readonly words: RunPictureMessages & { readonly show: string; readonly failed: string };
}

/** Shows the run of a stored submission's failed test. Traces are large: they come when one is asked for, and not with the page. */
export function StoredRun({ url, lab, test, title, locale, words }: StoredRunProps) {
  const loadLens = useCallback(() => lensOf(lab), [lab]);
  const [state, setState] = useState<"closed" | "loading" | "failed" | TestReport>("closed");

  async function fetchRun(): Promise<void> {
    setState("loading");
    const found = await getJson<{ readonly submission: { readonly report?: Report } }>(url);
    setState(found?.submission.report?.tests.find(({ id }) => id === test) ?? "failed");
  }

  if (typeof state === "object") {
    return (
      <RunPicture loadLens={loadLens} test={title} result={state} locale={locale} words={words} />
    );
  }
  return (
    <>
      <Button size="small" busy={state === "loading"} onClick={() => void fetchRun()}>
        {words.show}
      </Button>
      {state === "failed" && <p role="alert">{words.failed}</p>}
    </>
  );
}
