import type { ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { TypesetFormula } from "@/lib/contract/formula";
import classes from "./formula.module.css";

export interface FormulaProps extends TypesetFormula {
  /** The punctuation after the formula, which must not start a line. */
  readonly closing?: string;
  /** The formula as plain text. It is not shown. */
  readonly children?: ReactNode;
}

/** A formula of more characters may be wider than a phone. */
const shortLength = 24;

export function Formula({ html, display, styles, closing, children }: FormulaProps) {
  const isLong = typeof children === "string" && children.length > shortLength;
  const inline = isLong ? classes.long : classes.inline;
  return (
    <span className={display ? classes.block : isLong ? undefined : classes.unbroken}>
      {/* React moves the link into the head, once for each page. */}
      <link rel="stylesheet" href={siteUrl(styles)} precedence="formulas" />
      <span
        className={display ? classes.display : inline}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll it.
        tabIndex={display ? 0 : undefined}
        translate="no"
        dangerouslySetInnerHTML={{ __html: html }}
      />
      {closing}
    </span>
  );
}
