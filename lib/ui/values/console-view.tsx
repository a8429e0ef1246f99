"use client";
import { type ReactNode, useId } from "react";
import type { Printed } from "@/lib/contract/inspection";
import type { Position, TestReport } from "@/lib/contract/report";
import type { Value } from "@/lib/contract/value";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { PartFailure } from "../loading/part-failure";
import { Scrollable } from "../primitives/scrollable";
import { wentDifferently } from "./repetition";
import { formatMoment } from "./moment";
import type { TestInspector } from "./test-inspector";
import { useInspectorState } from "./use-inspector";
import { canUnfold, Preview, ValueTree } from "./value-tree";
import styles from "./values.module.css";

interface Props {
  readonly inspector: TestInspector;
  readonly words: ValueWords;
  readonly renderPlace: (at: Position) => ReactNode;
}

/** What a test printed. A report has only text, which is shown until the test has been repeated. */
export function ConsoleView({ inspector, words, renderPlace }: Props): ReactNode {
  const { result } = inspector.test;
  const { survey, hasFailed } = useInspectorState(inspector);
  const captionId = useId();
  const repeated = survey && !wentDifferently(result, survey) ? survey : undefined;
  const lines = repeated?.observations.filter((each) => each.type === "printed") ?? readLog(result);
  const omitted = (repeated?.totals?.printed ?? 0) - lines.length;
  if (lines.length === 0) return hasFailed && <PartFailure retry={inspector.start} />;
  return (
    <figure className={styles.console} translate="no" aria-labelledby={captionId}>
      <figcaption id={captionId}>{words.console}</figcaption>
      <Scrollable label={words.console} className={styles.code}>
        <ol>
          {lines.map((line, index) => (
            <li key={index} data-level={line.level}>
              <div className={styles.origin}>
                {words.levels[line.level] && <b>{words.levels[line.level]}</b>}
                <span>{formatMoment(line)}</span>
                {line.at && renderPlace(line.at)}
              </div>
              <div style={{ marginInlineStart: `${2 * Math.min(line.depth, 8)}ch` }}>
                <PrintedValues values={line.values} words={words} />
              </div>
            </li>
          ))}
        </ol>
        {omitted > 0 && <p className={styles.remark}>{words.more(omitted)}</p>}
      </Scrollable>
    </figure>
  );
}

function readLog({ id, logs }: TestReport): Printed[] {
  return logs.map(({ level, text, virtualMs }) => {
    const values = [{ kind: "string", text }] as const;
    return { type: "printed", test: id, level, virtualMs, depth: 0, values };
  });
}

/** Each object gets a row, which starts with the text that was printed in front of it. */
function PrintedValues(props: {
  readonly values: readonly Value[];
  readonly words: ValueWords;
}): ReactNode {
  const rows: ReactNode[] = [];
  let texts: ReactNode[] = [];
  for (const [index, value] of props.values.entries()) {
    if (value.kind !== "string" && canUnfold(value)) {
      rows.push(<ValueTree key={index} label={texts} value={value} words={props.words} />);
      texts = [];
      continue;
    }
    if (texts.length > 0) texts.push(" ");
    if (value.kind === "string") texts.push(value.omitted ? `${value.text}…` : value.text);
    else texts.push(<Preview key={index} value={value} />);
  }
  return (
    <>
      {rows}
      {texts.length > 0 && <div className={styles.leaf}>{texts}</div>}
    </>
  );
}
