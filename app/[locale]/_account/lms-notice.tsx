import type { ReactNode } from "react";
import { hasPlatforms } from "@/lib/classes/lti/platforms";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import * as account from "@/lib/i18n/messages/account";
import styles from "@/lib/ui/account/account.module.css";
import { Notice } from "@/lib/ui/primitives/notice";

/** An account from an LMS has no password, and signing up would give its owner a second account. */
export async function LmsNotice({ locale }: { readonly locale: Locale }): Promise<ReactNode> {
  // The page must open without the database too. Its form then reports the outage.
  if (!(await hasPlatforms(database()).catch(() => false))) return null;

  return (
    <Notice tone="info" className={styles.problem}>
      {account[locale].fromLms}
    </Notice>
  );
}
