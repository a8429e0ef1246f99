import type { ReactNode } from "react";
import { listChanges } from "@/lib/classes/history";
import * as messages from "@/lib/i18n/messages/class-history";
import styles from "../../_parts/classes.module.css";
import { ClassFrame } from "../../_parts/frame";
import { HistoryTable } from "../../_parts/history";
import { allowed, openClass, type PageProps, titled } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";

export const generateMetadata = titled((t) => t.nav.history);

export default async function HistoryPage(props: PageProps<"id">): Promise<ReactNode> {
  const page = await openClass(props, "/history");
  const words = messages[page.locale];
  const changes = await allowed(listChanges(page.scope));
  const { rows, pager } = paginate(page, `${page.base}/history`, changes);
  return (
    <ClassFrame page={page} tab="history">
      {rows.length > 0 ? <HistoryTable page={page} changes={rows} /> : <p>{words.none}</p>}
      {pager}
      <p className={styles.note}>
        {words.text} {page.t.zone(page.me.class.timeZone)}
      </p>
    </ClassFrame>
  );
}
