import { Fragment, type ReactNode } from "react";
import { printAlike, withoutEscapedQuotes } from "@/lib/contract/printed-values";
import type { Failure } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import * as grading from "@/lib/i18n/messages/grading";
import { lineDiff, underKeys } from "../workspace/results/line-diff";
import styles from "./progress.module.css";

interface Props {
  readonly locale: Locale;
  readonly failure: Pick<Failure, "expected" | "actual">;
}

/** A failure's expected and actual values, whole. In long ones, the lines that differ are marked. */
export function ComparedValues({ locale, failure }: Props): ReactNode {
  const sides = (["expected", "actual"] as const).filter((side) => failure[side] !== undefined);
  if (sides.length === 0) return null;
  const alike = printAlike({ expected: failure.expected ?? "", actual: failure.actual ?? "" });
  const lines = lineDiff(
    withoutEscapedQuotes(alike.expected),
    withoutEscapedQuotes(alike.actual),
    underKeys,
  ).flat();
  const hasCommonLines = sides.length === 2 && lines.some(({ kind }) => kind === "same");
  function renderValue(side: (typeof sides)[number]): ReactNode {
    if (!hasCommonLines) return withoutEscapedQuotes(failure[side]!);
    const own = lines.filter(({ kind }) => kind === "same" || kind === side);
    return own.map(({ kind, text }, index) => (
      <Fragment key={index}>
        {index > 0 && "\n"}
        {kind === side ? <mark>{text}</mark> : text}
      </Fragment>
    ));
  }
  return (
    <dl className={styles.compared}>
      {sides.map((side) => (
        <Fragment key={side}>
          <dt>{grading[locale][side]}:</dt>
          <dd>
            <pre translate="no">{renderValue(side)}</pre>
          </dd>
        </Fragment>
      ))}
    </dl>
  );
}
