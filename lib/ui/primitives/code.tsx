import type { ComponentProps } from "react";
import { classNames } from "./class-names";
import styles from "./code.module.css";

/** Characters that fit into a line of the narrowest page. */
const maxUnbrokenLength = 30;

/** A piece of code in running text. A browser's translator leaves it alone: a translated identifier is a wrong one. */
export function Code({ className, children, ...rest }: ComponentProps<"code">) {
  const isUnbroken =
    typeof children === "string" && children.length <= maxUnbrokenLength && !children.includes(" ");
  return (
    <code
      {...rest}
      translate="no"
      className={classNames("notranslate", isUnbroken && styles.whole, className)}
    >
      {children}
    </code>
  );
}
