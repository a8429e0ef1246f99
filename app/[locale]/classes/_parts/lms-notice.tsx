import type { ReactNode } from "react";
import * as messages from "@/lib/i18n/messages/lti";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import type { ClassPage } from "./open-page";

/** Leads an instructor to the grades in the LMS that no longer follow the gradebook. */
export function LmsGradesNotice({ page, count }: { page: ClassPage; count: number }): ReactNode {
  if (count === 0) return null;
  const words = messages[page.locale].typed;
  return (
    <Notice tone="warn" className={styles.block}>
      {words.notice(count)} <Link href={`${page.base}/settings#lms`}>{words.open}</Link>
    </Notice>
  );
}
