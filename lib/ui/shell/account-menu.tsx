import type { ReactNode } from "react";
import { classNames } from "../primitives/class-names";
import { Disclosure } from "./disclosure";
import styles from "./header.module.css";

/** The id of the element with the account's name. A script fills it in before the first paint. */
export const accountNameId = "account-name";

/**
 * The header's menu for a signed-in user. `data-account` on the root element decides whether it or
 * the guests' sign-in link is shown.
 */
export function AccountMenu({
  label,
  name,
  icon,
  children,
}: {
  label: string;
  /** Name or e-mail; "" while it is not known. */
  name: string;
  icon: ReactNode;
  children: ReactNode;
}) {
  return (
    <Disclosure className={classNames(styles.menu, styles.account)}>
      <summary className={styles.item} aria-label={name ? `${label}: ${name}` : label}>
        {icon}{" "}
        <span id={accountNameId} className={styles.wide} title={name} suppressHydrationWarning>
          {name}
        </span>
      </summary>
      <div className={styles.panel}>{children}</div>
    </Disclosure>
  );
}
