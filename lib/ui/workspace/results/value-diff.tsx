"use client";
import { useTranslations } from "next-intl";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { WholeNames } from "@/lib/ui/primitives/whole-names";
import { type DiffRow, foldedLineDiff } from "./line-diff";
import styles from "./details.module.css";

interface Values {
  readonly expected: string;
  readonly actual: string;
}

/** Two printed values: short ones under each other, longer ones compared line by line. */
export function ValueDiff({ expected, actual }: Partial<Values> & Pick<Values, "actual">) {
  if (expected === undefined) return <OneValue actual={actual} />;
  const values = { expected, actual };
  const isShort = Object.values(values).every((value) => !value.includes("\n"));
  return isShort ? <TwoValues {...values} /> : <Lines {...values} />;
}

/** A test that reports a broken rule shows only what it saw. */
function OneValue({ actual }: Pick<Values, "actual">) {
  const words = useTranslations("grading");
  return (
    <Scrollable label={words("actual")} className={styles.message}>
      <code translate="no">{actual}</code>
    </Scrollable>
  );
}

/** Numbers share a row. A list stands below its label, where it has the whole width. */
function TwoValues({ expected, actual }: Values) {
  const words = useTranslations("grading");
  const length = Math.max(expected.length, actual.length);
  const layout = length <= 6 ? "row" : length <= 20 ? "beside" : "below";
  return (
    <dl className={styles.values} data-layout={layout}>
      <dt data-side="expected">{words("expected")}</dt>
      <dd>
        <code translate="no">
          <WholeNames text={expected} />
        </code>
      </dd>
      <dt data-side="actual">{words("actual")}</dt>
      <dd>
        <code translate="no">
          <WholeNames text={actual} />
        </code>
      </dd>
    </dl>
  );
}

/** A sign and a word tell the sides apart, not the colour alone. */
function Lines({ expected, actual }: Values) {
  const t = useTranslations("workspace.results");
  const words = useTranslations("grading");
  return (
    <figure className={styles.figure}>
      <figcaption>
        <span data-side="expected">✓ {words("expected")}</span>{" "}
        <span data-side="actual">✗ {words("actual")}</span>
      </figcaption>
      <Scrollable label={t("compared")} className={styles.diff}>
        <ol>
          {foldedLineDiff(expected, actual).map((row, index) => (
            <Row key={index} row={row} />
          ))}
        </ol>
      </Scrollable>
    </figure>
  );
}

function Row({ row }: { readonly row: DiffRow }) {
  const t = useTranslations("workspace.results");
  if (row.kind === "fold") return <li data-kind="fold">{t("sameLines", { count: row.count })}</li>;
  const sign = { same: " ", expected: "✓", actual: "✗" }[row.kind];
  return (
    <li data-kind={row.kind}>
      <span aria-hidden className={styles.sign}>
        {sign}
      </span>
      {row.kind !== "same" && (
        <VisuallyHidden>
          {t(row.kind === "expected" ? "onlyExpected" : "onlyActual")}{" "}
        </VisuallyHidden>
      )}
      <code translate="no">{row.text || " "}</code>
    </li>
  );
}
