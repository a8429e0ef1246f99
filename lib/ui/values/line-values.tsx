"use client";
import { ChevronDown, ChevronUp } from "lucide";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import type { CodeLine } from "@/lib/contract/coverage";
import type { Inspection } from "@/lib/contract/inspection";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { PartFailure } from "../loading/part-failure";
import { Button } from "../primitives/button";
import { Icon } from "../primitives/icon";
import { Notice } from "../primitives/notice";
import marks from "./line-marks.module.css";
import { ReachedFunctions } from "./reached-functions";
import { wentDifferently } from "./repetition";
import { SiteValues } from "./site-values";
import type { InspectedTest, TestInspector } from "./test-inspector";
import { useInspectorState } from "./use-inspector";
import { TintedCode } from "./value-tree";
import styles from "./values.module.css";

interface Props {
  readonly inspector: TestInspector;
  /** The files that the student writes and sees. */
  readonly paths: readonly string[];
  /** Without a line, the view picks the one at which the test failed or ended. */
  readonly picked: CodeLine | undefined;
  readonly onPick: (line: CodeLine) => void;
  /** Whether the student has edited the code since the run. */
  readonly isStale: boolean;
  readonly onRun: () => void;
  /** It is given where this view covers the code. */
  readonly onShowCode?: (() => void) | undefined;
  readonly words: ValueWords;
}

/** A line of the student's code, and its values each time that it ran in one test. */
export function LineValues(props: Props): ReactNode {
  const { inspector, paths, picked, onPick, isStale, onRun, onShowCode, words } = props;
  const { survey, hasFailed } = useInspectorState(inspector);
  const first = survey && !picked ? findFirstLine(inspector.test, survey, paths) : undefined;
  const pickFirst = useEffectEvent(onPick);
  useEffect(() => {
    if (first) pickFirst(first);
  }, [first]);

  if (hasFailed) return <PartFailure retry={inspector.start} />;
  if (!survey || !picked) {
    return (
      <p role="status" className={styles.note}>
        {survey && !first ? words.nothingRan : words.recording}
      </p>
    );
  }
  const { file, line } = picked;
  const code = inspector.test.files[file]?.split("\n")[line - 1] ?? "";
  const reached = listReached(survey, [file]);
  const steps = [
    { label: words.previous, icon: ChevronUp, to: reached.findLast((at) => at.line < line) },
    { label: words.next, icon: ChevronDown, to: reached.find((at) => at.line > line) },
  ];
  return (
    <div className={styles.values} translate="no" data-values={isStale ? "stale" : "current"}>
      {!isStale && (
        <p className={styles.note}>
          {words.invitation}
          <br />
          <span className={marks.unreached}>{words.hatched}</span>
        </p>
      )}
      {!isStale && onShowCode && (
        <p className={styles.note}>
          <Button size="small" onClick={onShowCode}>
            {words.showCode}
          </Button>
        </p>
      )}
      <ReachedFunctions {...{ survey, paths, onPick, words }} />
      <div className={styles.head}>
        {isStale && (
          <Notice tone="warn" role="status">
            <p>{words.stale}</p>
            <Button size="small" onClick={onRun}>
              {words.runAgain}
            </Button>
          </Notice>
        )}
        {wentDifferently(inspector.test.result, survey) && (
          <Notice tone="warn">{words.differs}</Notice>
        )}
        <div className={styles.line}>
          <p>
            <b>{paths.length === 1 && paths[0] === file ? words.line(line) : `${file}:${line}`}</b>{" "}
            <code>
              <TintedCode text={code.trim()} />
            </code>
          </p>
          {steps.map(({ label, icon, to }) => (
            <Button
              key={label}
              size="small"
              kind="quiet"
              iconOnly
              aria-label={label}
              title={label}
              aria-disabled={!to}
              onClick={() => to && onPick(to)}
            >
              <Icon of={icon} />
            </Button>
          ))}
        </div>
      </div>
      {paths.includes(file) ? (
        <SiteValues {...{ inspector, survey, picked, code, words }} />
      ) : (
        <p className={styles.note}>{words.given}</p>
      )}
    </div>
  );
}

/** Lists the sites that ran, or may have, from the top of a file down. */
function listReached({ sites, totals }: Inspection, paths: readonly string[]): CodeLine[] {
  return sites
    .filter(({ file }, index) => paths.includes(file) && totals?.visits[index] !== 0)
    .sort((a, b) => a.line - b.line);
}

function findFirstLine(
  { result, stop }: InspectedTest,
  survey: Inspection,
  paths: readonly string[],
): CodeLine | undefined {
  const { sites, totals } = survey;
  const candidates = [
    result.status === "not-run" ? stop?.at : result.failure?.at,
    totals && sites[totals.lastSite],
    listReached(survey, paths).at(-1),
  ];
  return candidates.find((at) => at && paths.includes(at.file));
}
