"use client";
import { type ReactNode, useState } from "react";
import { type Coverage, hasRunFile } from "@/lib/contract/coverage";
import { causeOf } from "@/lib/contract/language-hint";
import type { Failure, TestReport } from "@/lib/contract/report";
import { stubBehind } from "@/lib/contract/stage-code";
import { MissingAwaitList } from "@/lib/ui/language-hints/missing-await-list";
import { getInspector } from "@/lib/ui/values/test-inspector";
import { useInspectorState } from "@/lib/ui/values/use-inspector";
import { useHasText, useWorkspace } from "../context";
import { useDebugTools } from "../debug/context";
import type { Problem } from "../editor/types";
import { useLocale } from "../words";
import styles from "./details.module.css";
import { LanguageHints } from "./language-hints";
import { Place } from "./place";
import { findSuspect, isTypeError } from "./suspect";
import { SuspectError } from "./suspect-error";

interface Props {
  readonly result: TestReport;
  readonly failure: Failure;
}

/** Guesses at why a test failed. Each is about code that ran in this test, and has its own link. */
export function PossibleCauses({ result, failure }: Props): ReactNode {
  const locale = useLocale();
  const { lab } = useWorkspace();
  const { shown } = useDebugTools();
  const problems = useProblemsOfRun();
  const isExplained = causeOf(failure) !== undefined || Boolean(stubBehind(result));
  const errors = isExplained ? [] : problems.filter(isTypeError);
  const allHints = causeOf(failure) ? [] : (failure.habits ?? []);
  const coverage = useTestCoverage(result, errors.length + allHints.length > 0);
  const suspect = shown && findSuspect(lab, result, errors, shown.files, coverage);
  const hints = allHints.filter(
    ({ at }) => at.file === failure.at?.file || hasRunFile(coverage, at.file),
  );
  return (
    <div className={styles.causes}>
      <MissingAwaitList
        missingAwaits={failure.missingAwaits}
        locale={locale}
        place={(at) => <Place at={at} />}
      />
      {suspect && <SuspectError suspect={suspect} />}
      <LanguageHints habits={hints} />
    </div>
  );
}

/** The editor's problems in the code that ran. They stay in view while the student fixes them. */
function useProblemsOfRun(): readonly Problem[] {
  const { files, problems } = useWorkspace();
  const ranWith = useDebugTools().shown?.files;
  const isCurrent = useHasText(files, ranWith ?? {});
  const [known, setKnown] = useState({ ranWith, problems: isCurrent ? problems : [] });
  if (isCurrent && (known.problems !== problems || known.ranWith !== ranWith))
    setKnown({ ranWith, problems });
  return known.ranWith === ranWith ? known.problems : [];
}

/** The code that a test ran. It is empty until the test has been repeated, and for a hidden test. */
function useTestCoverage(result: TestReport, isWanted: boolean): Coverage {
  const { services, run } = useWorkspace();
  const { shown } = useDebugTools();
  const inspector =
    isWanted && shown && !result.hidden
      ? getInspector((shown.tools ?? services.debugging).inspect, { ...shown, result })
      : undefined;
  // Repeating the test must not slow a run that is in progress.
  const isCheap = run.state.phase !== "running" || inspector?.getState().survey !== undefined;
  return useInspectorState(isCheap ? inspector : undefined).survey ?? { sites: [] };
}
