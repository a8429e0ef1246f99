"use client";
import { Fragment, type ReactNode } from "react";
import { type PrintedValues, splitList, withoutEscapedQuotes } from "@/lib/contract/printed-values";
import { fillCount } from "@/lib/i18n/fill-count";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { WholeNames } from "@/lib/ui/primitives/whole-names";
import { useGradingWords, useWords } from "../words";
import { type ComparedRow, compareLines, findDifferentItems } from "./compare-values";
import styles from "./details.module.css";

/** Two printed values: compared line by line if they have lines in common, or else whole. */
export function ValueDiff({
  expected,
  actual,
}: Partial<PrintedValues> & Pick<PrintedValues, "actual">): ReactNode {
  if (expected === undefined) return <OneValue actual={actual} />;
  const rows = compareLines({ expected, actual });
  return rows ? <Lines rows={rows} /> : <TwoValues expected={expected} actual={actual} />;
}

/** A test that reports a broken rule shows only what it saw. */
function OneValue({ actual }: Pick<PrintedValues, "actual">) {
  const words = useGradingWords();
  return (
    <Scrollable label={words.actual} className={styles.message}>
      <code translate="no">{withoutEscapedQuotes(actual)}</code>
    </Scrollable>
  );
}

/** Numbers share a row. A list stands below its label, where it has the whole width. */
function TwoValues(values: PrintedValues): ReactNode {
  const words = useGradingWords();
  const length = Math.max(values.expected.length, values.actual.length);
  const layout = length <= 6 ? "row" : length <= 20 ? "beside" : "below";
  const different = findDifferentItems(values);
  return (
    <dl className={styles.values} data-layout={layout} data-comparison="">
      {(["expected", "actual"] as const).map((side) => (
        <Fragment key={side}>
          <dt data-side={side}>{words[side]}</dt>
          <dd>
            <Value text={values[side]} marked={different} />
          </dd>
        </Fragment>
      ))}
    </dl>
  );
}

interface ValueProps {
  readonly text: string;
  /** The indexes of the items to mark, if the value is a list. */
  readonly marked: readonly number[];
}

function Value({ text, marked }: ValueProps): ReactNode {
  const t = useWords().results;
  if (text.includes("\n")) {
    return (
      <Scrollable label={t.compared} className={styles.message}>
        <code translate="no">{withoutEscapedQuotes(text)}</code>
      </Scrollable>
    );
  }

  const items = splitList(text)
    ?.map(withoutEscapedQuotes)
    .map((item, index) => (
      <Fragment key={index}>
        {index > 0 && ", "}
        {marked.includes(index) ? <mark>{item}</mark> : <WholeNames text={item} />}
      </Fragment>
    ));
  return (
    <code translate="no">
      {items ? <>[{items}]</> : <WholeNames text={withoutEscapedQuotes(text)} />}
    </code>
  );
}

/** The student's value, with the lines that it lacks. A word says what is wrong with each marked line. */
function Lines({ rows }: { readonly rows: readonly ComparedRow[] }): ReactNode {
  const t = useWords().results;
  return (
    <figure className={styles.figure} data-comparison="">
      <Scrollable label={t.compared} className={styles.diff}>
        <ol>
          {rows.map((row, index) => (
            <Row key={index} row={row} />
          ))}
        </ol>
      </Scrollable>
    </figure>
  );
}

function Row({ row }: { readonly row: ComparedRow }): ReactNode {
  const t = useWords().results;
  if (row.kind === "fold") return <li data-kind="fold">{fillCount(t.sameLines, row.count)}</li>;
  return (
    <li data-kind={row.kind}>
      <span className={styles.mark}>{row.mark && t.marks[row.mark]}</span>{" "}
      <code translate="no">{withoutEscapedQuotes(row.text) || " "}</code>
    </li>
  );
}
