"use client";
import { ChevronDown, ChevronUp, CodeXml, SquareFunction } from "lucide";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { CodeLine } from "@/lib/contract/coverage";
import type { Inspection } from "@/lib/contract/inspection";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { PartFailure } from "../loading/part-failure";
import { Button } from "../primitives/button";
import { IconButton } from "../primitives/icon-button";
import { Notice } from "../primitives/notice";
import marks from "./line-marks.module.css";
import { listReachedFunctions, ReachedFunctions } from "./reached-functions";
import { wentDifferently } from "./repetition";
import { SiteValues } from "./site-values";
import type { InspectedTest, TestInspector } from "./test-inspector";
import { useInspectorState } from "./use-inspector";
import { HighlightedCode } from "./value-tree";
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
  const [showsFunctions, setShowsFunctions] = useState(false);
  const first = survey && findFirstLine(inspector.test, survey, paths);
  const needsPick = !picked;
  const pickFirst = useEffectEvent(onPick);
  useEffect(() => {
    if (first && needsPick) pickFirst(first);
  }, [first, needsPick]);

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
  const functions = listReachedFunctions(survey, paths);
  // A student who has picked another line knows how to.
  const footer = !isStale && file === first?.file && line === first.line && (
    <p className={styles.note}>
      {words.invitation} <span className={marks.unreached}>{words.hatched}</span>
    </p>
  );

  return (
    <div className={styles.values} translate="no" data-values={isStale ? "stale" : "current"}>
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
            <HighlightedCode text={code.trim()} />
          </code>
        </p>
        {!isStale && onShowCode && (
          <IconButton icon={CodeXml} label={words.showCode} onClick={onShowCode} />
        )}
        {functions.length > 1 && (
          <IconButton
            icon={SquareFunction}
            label={words.functions(functions.length)}
            aria-expanded={showsFunctions}
            onClick={() => setShowsFunctions(!showsFunctions)}
          />
        )}
        {steps.map(({ label, icon, to }) => (
          <IconButton
            key={label}
            icon={icon}
            label={label}
            aria-disabled={!to}
            onClick={() => to && onPick(to)}
          />
        ))}
      </div>
      {showsFunctions && (
        <ReachedFunctions reached={functions} paths={paths} onPick={onPick} words={words} />
      )}
      {paths.includes(file) ? (
        <SiteValues
          inspector={inspector}
          survey={survey}
          picked={picked}
          code={code}
          footer={footer}
          words={words}
        />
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
