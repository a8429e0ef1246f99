import type { ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { TypesetFormula } from "@/lib/contract/formula";
import classes from "./formula.module.css";

/** A formula of more characters may be wider than a phone. */
const long = 24;

/** A typeset formula. Its children are the formula as plain text, which is not shown. */
export function Formula({
  html,
  display,
  styles,
  children,
}: TypesetFormula & { readonly children?: ReactNode }) {
  const inline =
    typeof children === "string" && children.length > long ? classes.long : classes.inline;
  return (
    <>
      {/* React moves the link into the head, once for each page. */}
      <link rel="stylesheet" href={siteUrl(styles)} precedence="formulas" />
      <span
        className={display ? classes.display : inline}
        tabIndex={display ? 0 : undefined}
        translate="no"
        dangerouslySetInnerHTML={{ __html: html }}
      />
    </>
  );
}
