import type { ReactNode } from "react";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { Page } from "@/lib/ui/shell/page";
import styles from "./classes.module.css";
import type { ClassPage } from "./open-page";

const tabs = ["gradebook", "assignments", "people", "help", "history", "settings"] as const;
/** People and Settings show invitations, which an assistant must not have. */
const assistantTabs = ["gradebook", "assignments", "help", "history"] as const;

export function ClassFrame({
  page,
  tab,
  isWide = false,
  children,
}: {
  page: ClassPage;
  tab: (typeof tabs)[number];
  /** Uses the whole width of a laptop's window. */
  isWide?: boolean;
  children: ReactNode;
}) {
  const { t, me, base, locale } = page;
  return (
    <Page className={classNames(styles.page, isWide && styles.wide)}>
      <div className={styles.top}>
        <Link className={styles.crumb} href={`/${locale}/classes`}>
          {t.title}
        </Link>
        <h1>{me.class.name}</h1>
        {page.staff && (
          <nav aria-label={t.nav.label} className={styles.tabs}>
            {(me.role === "instructor" ? tabs : assistantTabs).map((each) => (
              <Link
                key={each}
                href={each === "gradebook" ? base : `${base}/${each}`}
                aria-current={each === tab || undefined}
              >
                {t.nav[each]}
              </Link>
            ))}
          </nav>
        )}
      </div>
      {me.class.archivedAt && (
        <Notice tone="info" className={styles.block}>
          {t.archivedNote}
        </Notice>
      )}
      {children}
    </Page>
  );
}
